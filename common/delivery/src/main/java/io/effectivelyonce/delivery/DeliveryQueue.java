package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.sink.PendingRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which record is sent next. Records with the same key are sent sequentially, each after the previous one has
 * an outcome. A record that must be retried therefore delays only records with the same key. Used only by the delivery
 * thread.
 *
 * <p>A record waits in {@link #waitingByKey} until it is the first of its key, and then in {@link #ready}. It may move
 * on to {@link #lookedUp}, when the caller wants to look it up in the delivery table ahead of its turn. A record that
 * the caller has taken is in no queue, and the caller ends its attempt with {@link #again} or {@link #finished}. All
 * times are nanoseconds on one clock.
 */
final class DeliveryQueue<R extends Request> {
    private static final int INITIAL_CAPACITY = 16;

    /** The greatest record is the likeliest to succeed: it has failed least often, and is the newest among those. */
    private static final Comparator<Delivery<?>> BY_CHANCE_OF_SUCCESS = Comparator.<Delivery<?>>comparingInt(
                    delivery -> -delivery.failures().attempts())
            .thenComparing(
                    delivery -> delivery.pending().record().timestamp(),
                    Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparingLong(delivery -> delivery.pending().offset());

    /** Stands for an empty queue in {@link #waitingByKey}, to save memory for most keys. It always stays empty. */
    private final Deque<Delivery<R>> noneWaiting = new ArrayDeque<>(1);

    /**
     * The records that wait for an earlier one with their key. A key has an entry from the arrival of its first record
     * until its last one is {@link #finished}.
     */
    private final Map<Object, Deque<Delivery<R>>> waitingByKey = new HashMap<>();

    /** The new records that {@link #nextToLookUp} has returned. They come before those in {@link #ready}. */
    private final Deque<Delivery<R>> lookedUp = new ArrayDeque<>();

    /** The new records, which have had no attempt and wait for no other record. */
    private final Deque<Delivery<R>> ready = new ArrayDeque<>();

    /** The records that will be sent again, the earliest first. */
    private final PriorityQueue<Delivery<R>> retries =
            new PriorityQueue<>(INITIAL_CAPACITY, Comparator.comparingLong(Delivery::due));

    /** Whether {@link #next} last returned a retry, so that a new record comes next if there is one. */
    private boolean lastWasRetry;

    /** Whether {@link #nextProbe} last chose the record that is likeliest to succeed. */
    private boolean lastWasLikeliest;

    @SuppressWarnings("ReferenceEquality") // noneWaiting is a sentinel
    void add(Delivery<R> delivery) {
        Optional<Object> key = delivery.request().recordKey();
        if (key.isEmpty()) {
            ready.add(delivery);
            return;
        }
        // Null means that no earlier record has the key, and noneWaiting that exactly one has it.
        Deque<Delivery<R>> waiting = waitingByKey.putIfAbsent(key.get(), noneWaiting);
        if (waiting == null) {
            ready.add(delivery);
        } else if (waiting == noneWaiting) {
            waitingByKey.put(key.get(), new ArrayDeque<>(List.of(delivery)));
        } else {
            waiting.add(delivery);
        }
    }

    /**
     * The next record to send. Retries and new records alternate, so that records that always fail can't block all
     * others.
     */
    Optional<Delivery<R>> next(long now) {
        Delivery<R> again = retries.peek();
        boolean due = again != null && again.due() - now <= 0;
        Deque<Delivery<R>> untried = lookedUp.isEmpty() ? ready : lookedUp;
        boolean isTurnOfRetry = !lastWasRetry || untried.isEmpty();
        boolean takesRetry = due && isTurnOfRetry;
        lastWasRetry = takesRetry;
        return takesRetry ? Optional.of(retries.remove()) : Optional.ofNullable(untried.poll());
    }

    /**
     * Replaces {@link #next} while all requests seem to fail, and each failure costs a pause. Every second call takes
     * the record that is likeliest to succeed, so that a good record doesn't wait for all the failing ones before it.
     * The others come in the usual order, so that each record gets its turn.
     */
    Optional<Delivery<R>> nextProbe(long now) {
        boolean takesLikeliest = !lastWasLikeliest;
        lastWasLikeliest = takesLikeliest;
        if (!takesLikeliest) {
            return next(now);
        }
        Stream<Delivery<R>> due = retries.stream().filter(again -> again.due() - now <= 0);
        Optional<Delivery<R>> likeliest = Stream.concat(due, Stream.concat(lookedUp.stream(), ready.stream()))
                .max(BY_CHANCE_OF_SUCCESS);
        likeliest.ifPresent(taken -> List.of(retries, lookedUp, ready).forEach(records -> records.remove(taken)));
        return likeliest;
    }

    /**
     * To be called if the last record has needed no request, for example because it was a duplicate. Then {@link #next}
     * returns a new record, and {@link #nextProbe} the likeliest one, so that a run of duplicates doesn't alternate
     * with failures.
     */
    void preferNewRecordNext() {
        lastWasRetry = true;
        lastWasLikeliest = false;
    }

    /** Returns new records that this method has not returned yet. They keep their place in the queue. */
    List<Delivery<R>> nextToLookUp(int atMost) {
        List<Delivery<R>> next = new ArrayList<>();
        while (next.size() < atMost && !ready.isEmpty()) {
            next.add(ready.remove());
        }
        lookedUp.addAll(next);
        return next;
    }

    /**
     * Takes a record that was looked up, as {@link #next} would. Returns false if it was taken or dropped meanwhile.
     */
    boolean takeLookedUp(Delivery<R> delivery) {
        return lookedUp.removeLastOccurrence(delivery);
    }

    /**
     * Returns how many nanoseconds the thread may sleep until the next retry is due. The result is
     * {@code Long.MAX_VALUE} if there is no retry, and also if one is due already: that retry can only be waiting for
     * another request's response, which wakes the thread.
     */
    long untilDue(long now) {
        long left = retries.isEmpty() ? 0 : retries.element().due() - now;
        return left > 0 ? left : Long.MAX_VALUE;
    }

    /** The record is sent again when it is due. */
    void again(Delivery<R> delivery) {
        retries.add(delivery);
    }

    /** The record has its outcome, or needs none: the next one with its key may be sent. */
    void finished(Delivery<R> delivery) {
        delivery.request().recordKey().ifPresent(this::startNext);
    }

    private void startNext(Object key) {
        Delivery<R> next = waitingByKey.get(key).poll();
        if (next == null) {
            waitingByKey.remove(key);
        } else {
            ready.add(next);
        }
    }

    /** Drops records whose partition was revoked. */
    void dropRevoked() {
        waitingByKey.values().forEach(waiting -> waiting.removeIf(delivery -> !delivery.isActive()));
        List<Delivery<R>> revoked = new ArrayList<>();
        moveRevoked(lookedUp, revoked);
        moveRevoked(ready, revoked);
        moveRevoked(retries, revoked);
        revoked.forEach(this::finished);
    }

    private void moveRevoked(Collection<Delivery<R>> from, List<Delivery<R>> revoked) {
        from.removeIf(delivery -> {
            if (delivery.isActive()) {
                return false;
            }
            revoked.add(delivery);
            return true;
        });
    }

    /**
     * The records that will be sent again, and those that wait for them.
     *
     * @param failing the records that have failed, which also hold up their keys during their next attempts
     */
    List<PendingRecord<R>> heldUp(Collection<Delivery<R>> failing) {
        Set<Delivery<R>> repeated = new LinkedHashSet<>(retries);
        repeated.addAll(failing);
        List<PendingRecord<R>> held = new ArrayList<>();
        for (Delivery<R> again : repeated) {
            held.add(again.pending());
            again.request()
                    .recordKey()
                    .ifPresent(key -> waitingByKey.get(key).forEach(waiting -> held.add(waiting.pending())));
        }
        return held;
    }
}
