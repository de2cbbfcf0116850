package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps an {@link OffsetCheckpoint} of how far each partition was read in the {@code _meta} of the indices whose ids or
 * versions are offsets. Each change of a mapping is a new cluster state, so a thread stores the marks only about every
 * 15 minutes, and when the task stops. A mark that is late or overwritten is still true, and only covers fewer offsets.
 * This class is thread-safe.
 */
public final class ProgressMarks {

    private static final String ENTRY = "read";
    private static final long TICK_MILLIS = 1_000;
    private static final long INTERVAL_MILLIS = TimeUnit.MINUTES.toMillis(15);

    /** The tasks of a connector stop together, and in each attempt only one of them is sure to keep its marks. */
    private static final int ATTEMPTS_AT_STOP = 10;

    private final Map<String, Index> indices = new HashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    private static final class Index {

        /** The highest known mark of each partition, by the partition's name. */
        final Map<String, OffsetCheckpoint> marks = new HashMap<>();

        /** The last offset that each assignment has sent to the index, until the mark covers that offset. */
        final Map<PartitionAssignment, Long> written = new HashMap<>();

        boolean changed;
        long due = nextDue(System.currentTimeMillis());

        /** The newer records of another log don't change a mark, as long as their offsets are not higher. */
        boolean raise(String partition, OffsetCheckpoint mark) {
            OffsetCheckpoint known = marks.getOrDefault(partition, OffsetCheckpoint.upTo(ReadPosition.NONE, 0));
            if (mark.to() <= known.to()) {
                return false;
            }
            marks.put(
                    partition,
                    OffsetCheckpoint.upTo(
                            new ReadPosition(mark.to(), Math.max(known.newest(), mark.newest())), mark.readAt()));
            return true;
        }

        void advance() {
            written.entrySet().removeIf(last -> {
                boolean ended = !last.getKey().isActive();
                ReadPosition completed = last.getKey().completed();
                changed |= raise(
                        last.getKey().partition().toString(),
                        OffsetCheckpoint.upTo(completed, System.currentTimeMillis()));
                return ended || completed.offset() >= last.getValue();
            });
        }
    }

    private Index index(String name) {
        return indices.computeIfAbsent(name, absent -> new Index());
    }

    /** Notes that the record will be written to this index. */
    public synchronized void writes(String index, PendingRecord<?> record) {
        index(index).written.put(record.assignment(), record.offset());
    }

    /** Returns the mark of a partition. It is known once the index is ready. */
    public synchronized Optional<OffsetCheckpoint> of(String index, TopicPartition partition) {
        return Optional.ofNullable(indices.get(index)).map(known -> known.marks.get(partition.toString()));
    }

    /** Adopts the higher marks of an index's {@code _meta}, and notes whether another task has overwritten any. */
    synchronized void read(String name, Map<String, Object> meta) {
        Index index = indices.get(name);
        if (index != null && VersionSourceMarker.entries(meta).get(ENTRY) instanceof Map<?, ?> stored) {
            Map<String, OffsetCheckpoint> found = new HashMap<>();
            stored.forEach((partition, json) -> parse(json).ifPresent(mark -> found.put(partition.toString(), mark)));
            found.forEach(index::raise);
            index.changed |= index.marks.entrySet().stream()
                    .anyMatch(own -> !found.containsKey(own.getKey())
                            || found.get(own.getKey()).to() < own.getValue().to());
        }
    }

    /** Returns the {@code _meta} with the highest known marks, or nothing if it has them already. */
    synchronized Optional<Map<String, Object>> addTo(String name, Map<String, Object> meta) {
        Index index = index(name);
        index.changed = !VersionSourceMarker.entries(meta).containsKey(ENTRY);
        read(name, meta);
        Map<String, Object> marks = new TreeMap<>();
        index.marks.forEach((partition, mark) -> marks.put(partition, json(mark)));
        return index.changed ? Optional.of(VersionSourceMarker.put(meta, ENTRY, marks)) : Optional.empty();
    }

    /** Stops trying to store the marks of an index until they change again. */
    synchronized void giveUp(String name) {
        index(name).changed = false;
    }

    /** A {@code long} would be written as text. */
    private static Map<String, Object> json(OffsetCheckpoint mark) {
        return Map.of(
                "to",
                BigInteger.valueOf(mark.to()),
                "newest",
                BigInteger.valueOf(mark.newest()),
                "at",
                BigInteger.valueOf(mark.readAt()));
    }

    private static Optional<OffsetCheckpoint> parse(Object json) {
        return json instanceof Map<?, ?> mark
                        && mark.get("to") instanceof Number to
                        && mark.get("newest") instanceof Number newest
                        && mark.get("at") instanceof Number at
                ? Optional.of(
                        OffsetCheckpoint.upTo(new ReadPosition(to.longValue(), newest.longValue()), at.longValue()))
                : Optional.empty();
    }

    /**
     * Stores the marks until {@link #close} is called. An index counts as changed until it was read with its marks,
     * because tasks that write at the same moment overwrite each other.
     */
    public void storeUntilClosed(IndexRegistry registry) throws InterruptedException {
        while (!closed.await(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
            store(registry, takeDue(System.currentTimeMillis()));
        }
        for (int attempt = 0; attempt < ATTEMPTS_AT_STOP; attempt++) {
            store(registry, takeChanged());
        }
    }

    private static void store(IndexRegistry registry, List<String> indices) throws InterruptedException {
        for (String index : indices) {
            registry.storeProgress(index);
        }
    }

    /** Advances all marks, and returns the indices that lack some of theirs. */
    private synchronized List<String> takeChanged() {
        indices.values().forEach(Index::advance);
        return indices.keySet().stream().filter(name -> index(name).changed).toList();
    }

    /** Returns the changed indices whose interval has ended, and begins their next interval. */
    synchronized List<String> takeDue(long now) {
        List<String> due =
                takeChanged().stream().filter(name -> now >= index(name).due).toList();
        due.forEach(name -> index(name).due = nextDue(now));
        return due;
    }

    /** The interval varies, or tasks that have started together would overwrite each other's marks every time. */
    private static long nextDue(long now) {
        return now + (long) (INTERVAL_MILLIS * ThreadLocalRandom.current().nextDouble(0.9, 1.1));
    }

    public void close() {
        closed.countDown();
    }
}
