package io.effectivelyonce.cli.decisions;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The decisions about the records of one connector, oldest first. A fingerprint identifies a record by its position and
 * a checksum; see {@link DeadLetter#fingerprint}.
 *
 * <p>A decision records what an operator did about a record with the CLI, such as dismissing it, skipping it, or
 * writing it to the sink's target. It is stored before it is carried out, and again as finished afterwards.
 *
 * <p>A {@link Rejection} summarises a record's dead letters. A <em>failed write</em>, of the kind {@code REJECTED},
 * records that the sink rejected a record when the CLI wrote it. It changes nothing in the target and produces no dead
 * letter.
 */
public final class Decisions {

    private final List<Decision> all;

    private final List<Decision> corrections;

    /** Why the decisions about dead letters can't all be read, if they can't. */
    private final Optional<String> readError;

    /** Why the skips and losses of a sink without a dead letter queue, which have their own topic, can't be read. */
    private final Optional<String> skipsReadError;

    /** The indices into {@link #all}, by the record's fingerprint and by event ID, without the failed writes. */
    private final Map<String, List<Integer>> byRecord = new HashMap<>();

    private final Map<String, List<Integer>> byId = new HashMap<>();

    /** The last failed write of each record, by the record's fingerprint. */
    private final Map<String, Decision> failedWrites = new HashMap<>();

    /** Takes the decisions that could be read, and the error if further decisions may exist that could not be read. */
    public Decisions(Collection<Decision> all, Optional<String> readError) {
        this(all, readError, Optional.empty());
    }

    Decisions(Collection<Decision> all, Optional<String> readError, Optional<String> skipsReadError) {
        this.all = List.copyOf(all);
        this.corrections = all.stream().filter(each -> each.value().isPresent()).toList();
        this.skipsReadError = skipsReadError;
        this.readError = readError;
        for (int i = 0; i < this.all.size(); i++) {
            Decision each = this.all.get(i);
            if (each.kind() == Decision.Kind.REJECTED) {
                each.recordFingerprint().ifPresent(record -> failedWrites.put(record, each));
            } else {
                index(byRecord, each.recordFingerprint(), i);
                index(byId, each.eventId(), i);
            }
        }
    }

    private static void index(Map<String, List<Integer>> index, Optional<String> name, int position) {
        name.ifPresent(known ->
                index.computeIfAbsent(known, absent -> new ArrayList<>(1)).add(position));
    }

    public List<Decision> all() {
        return all;
    }

    public Optional<String> readError() {
        return readError;
    }

    /** Returns why any decisions may be missing, whether they are about dead letters or about skips and losses. */
    public Optional<String> anyReadError() {
        return readError.or(() -> skipsReadError);
    }

    /** Describes what a check leaves out, because the decisions of a sink without a DLQ can't be read. */
    public Optional<String> uncheckedSkips() {
        return skipsReadError.map(why -> "its skipped records and earlier losses, because " + why);
    }

    /** Returns whether no later decision is about the same record or event. */
    public boolean isLast(Decision decision) {
        List<Decision> related = about(decision.recordFingerprint(), decision.eventId());
        return related.indexOf(decision) == related.size() - 1;
    }

    /** Returns the record's dead letter, with the reason of a later failed write if there is one. */
    public Optional<Rejection> latestRejection(String fingerprint, DeadLetterQueue queue) {
        Optional<Rejection> queued = queue.rejection(fingerprint);
        Decision write = failedWrites.get(fingerprint);
        // A dead letter in doubt keeps its reason, which says that the service may have carried out the request.
        if (queued.isEmpty()
                || write == null
                || !isNewerThanDeadLetter(write, queued)
                || queued.get().inDoubt()) {
            return queued;
        }
        return write.reason().map(queued.get()::because).or(() -> queued);
    }

    /** Returns whether an operator has dismissed the record's event, or written it since its last dead letter. */
    public boolean closes(String fingerprint, DeadLetterQueue queue) {
        Optional<Rejection> rejection = queue.rejection(fingerprint);
        return about(Optional.of(fingerprint), rejection.flatMap(Rejection::eventId)).stream()
                .filter(Decision::finished)
                .anyMatch(decision -> decision.kind() == Decision.Kind.DISMISSED
                        || (decision.kind().writes() && isNewerThanDeadLetter(decision, rejection)));
    }

    /** Returns whether the decision was made after the dead letter, or there is no dead letter. */
    private static boolean isNewerThanDeadLetter(Decision decision, Optional<Rejection> rejection) {
        return rejection.isEmpty() || !decision.precedes(rejection.get());
    }

    /**
     * Returns the last value with which an operator has corrected the record, or an identical record with the same
     * event ID.
     */
    public Optional<byte[]> correction(ConsumerRecord<byte[], byte[]> record, Optional<String> eventId) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        return correctionAmong(about(Optional.of(DeadLetter.fingerprint(record)), eventId), record);
    }

    /** Returns the last value with which an operator has corrected any record that has this one's key and value. */
    public Optional<byte[]> correctionOfEqual(ConsumerRecord<byte[], byte[]> record) {
        return correctionAmong(corrections, record);
    }

    private static Optional<byte[]> correctionAmong(List<Decision> decisions, ConsumerRecord<byte[], byte[]> record) {
        // A fingerprint is "position:checksum", and the checksum covers the key and the value.
        String fingerprintEnd = ":" + DeadLetter.checksum(record);
        return decisions.stream()
                .filter(decision -> decision.recordFingerprint().orElse("").endsWith(fingerprintEnd))
                .flatMap(decision -> decision.value().stream())
                .reduce((earlier, later) -> later);
    }

    /**
     * Returns the decisions about a record or about another record of its event. Failed writes are left out, as they
     * changed nothing.
     */
    public List<Decision> about(Optional<String> fingerprint, Optional<String> eventId) {
        return Stream.concat(fingerprint.map(byRecord::get).stream(), eventId.map(byId::get).stream())
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .map(all::get)
                .toList();
    }
}
