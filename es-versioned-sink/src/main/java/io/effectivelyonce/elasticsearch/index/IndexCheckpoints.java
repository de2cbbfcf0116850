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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/**
 * Stores each partition's read progress as an {@link OffsetCheckpoint} in the {@code _meta} of the indices whose IDs or
 * versions are offsets. Each change of a mapping creates a new cluster state, so a thread stores the checkpoints only
 * about every 15 minutes, and when the task stops. A checkpoint that is late or overwritten is still valid, and only
 * covers fewer offsets. This class is thread-safe.
 *
 * <p>An {@link OffsetCheckpoint} reveals a different topic with the same name, whose offsets would be mistaken for old
 * IDs or versions. An assignment's completed offset is the one up to which all records have an outcome.
 *
 * <p>This class sends no request. To store, {@link IndexRegistry} reads the {@code _meta}, calls {@link #addTo}, and
 * writes the result if there is one. Tasks can overwrite each other, so {@code needsStoring} stays set until a later
 * {@code addTo} finds the checkpoints in the index.
 */
public final class IndexCheckpoints {

    /** The key of the checkpoints among the sink's entries in {@code _meta}. */
    private static final String ENTRY = "read";

    private static final long TICK_MILLIS = 1_000;
    private static final long INTERVAL_MILLIS = TimeUnit.MINUTES.toMillis(15);

    /** The tasks of a connector stop together, and in each attempt only one of them is sure to keep its checkpoints. */
    private static final int ATTEMPTS_AT_STOP = 10;

    private final Map<String, Index> indices = new HashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    private static final class Index {

        /** The highest known checkpoint of each partition, by the partition's name. */
        final Map<String, OffsetCheckpoint> checkpoints = new HashMap<>();

        /** The last offset that each assignment has sent to the index, until the checkpoint covers that offset. */
        final Map<PartitionAssignment, Long> written = new HashMap<>();

        /** Whether the index lacks some of these checkpoints, or has lower ones, as far as this task knows. */
        boolean needsStoring;
        /** When the checkpoints may be stored next, in milliseconds since 1970. */
        long due = nextDue(System.currentTimeMillis());

        /**
         * Adopts the checkpoint if its offset is higher than the known one, and returns whether it did. The newest
         * timestamp never falls, and rises only with the offset, so that another topic's records at covered offsets
         * can't change it.
         */
        boolean raise(String partition, OffsetCheckpoint checkpoint) {
            OffsetCheckpoint known = checkpoints.getOrDefault(partition, OffsetCheckpoint.upTo(ReadPosition.NONE, 0));
            if (checkpoint.to() <= known.to()) {
                return false;
            }
            checkpoints.put(
                    partition,
                    OffsetCheckpoint.upTo(
                            new ReadPosition(checkpoint.to(), Math.max(known.newest(), checkpoint.newest())),
                            checkpoint.readAt()));
            return true;
        }

        boolean isAheadOf(Map<String, OffsetCheckpoint> stored) {
            return checkpoints.entrySet().stream()
                    .anyMatch(known -> !stored.containsKey(known.getKey())
                            || stored.get(known.getKey()).to()
                                    < known.getValue().to());
        }

        void raiseToCompletedOffsets() {
            written.entrySet().removeIf(last -> raiseAndCheckFinished(last.getKey(), last.getValue()));
        }

        /**
         * Raises the partition's checkpoint to its completed offset. Returns whether the assignment needs no further
         * look, because it has ended or the checkpoint covers its last write.
         */
        private boolean raiseAndCheckFinished(PartitionAssignment assignment, long lastWritten) {
            // This is read first, so that the completed offset of an assignment that has ended is its last one.
            boolean ended = !assignment.isActive();
            ReadPosition completed = assignment.completed();
            needsStoring |= raise(
                    assignment.partition().toString(), OffsetCheckpoint.upTo(completed, System.currentTimeMillis()));
            return ended || completed.offset() >= lastWritten;
        }
    }

    private Index index(String name) {
        return indices.computeIfAbsent(name, absent -> new Index());
    }

    /** Remembers that the record will be written to this index. */
    public synchronized void writes(String index, PendingRecord<?> record) {
        index(index).written.put(record.assignment(), record.offset());
    }

    /**
     * Returns the checkpoint of a partition. A stored one is known only after {@link #read} has seen the index's
     * {@code _meta}.
     */
    public synchronized Optional<OffsetCheckpoint> of(String index, TopicPartition partition) {
        return Optional.ofNullable(indices.get(index)).map(known -> known.checkpoints.get(partition.toString()));
    }

    /**
     * Adopts the higher checkpoints of an index's {@code _meta}, and sets {@code needsStoring} if another task has
     * overwritten any.
     */
    synchronized void read(String name, Map<String, Object> meta) {
        Index index = indices.get(name);
        if (index != null && IndexMeta.entries(meta).get(ENTRY) instanceof Map<?, ?> stored) {
            Map<String, OffsetCheckpoint> found = new HashMap<>();
            stored.forEach((partition, json) ->
                    parse(json).ifPresent(checkpoint -> found.put(partition.toString(), checkpoint)));
            found.forEach(index::raise);
            index.needsStoring |= index.isAheadOf(found);
        }
    }

    /** Returns the {@code _meta} with the highest known checkpoints, or nothing if it has them already. */
    synchronized Optional<Map<String, Object>> addTo(String name, Map<String, Object> meta) {
        Index index = index(name);
        // This _meta was just read, so it alone decides: it lacks the whole entry, or read() finds a lower checkpoint.
        index.needsStoring = !IndexMeta.entries(meta).containsKey(ENTRY);
        read(name, meta);
        Map<String, Object> checkpoints = new TreeMap<>();
        index.checkpoints.forEach((partition, checkpoint) -> checkpoints.put(partition, json(checkpoint)));
        return index.needsStoring ? Optional.of(IndexMeta.put(meta, ENTRY, checkpoints)) : Optional.empty();
    }

    /** Returns the names of the partitions that have a checkpoint in an index's {@code _meta}. */
    static Set<?> partitionsIn(Map<String, Object> meta) {
        return IndexMeta.entries(meta).get(ENTRY) instanceof Map<?, ?> stored ? stored.keySet() : Set.of();
    }

    /** Stops trying to store the checkpoints of an index until they change again. */
    synchronized void giveUp(String name) {
        index(name).needsStoring = false;
    }

    /** The numbers are BigIntegers, because our JSON writer would write a {@code long} as text. */
    private static Map<String, Object> json(OffsetCheckpoint checkpoint) {
        return Map.of(
                "to",
                BigInteger.valueOf(checkpoint.to()),
                "newest",
                BigInteger.valueOf(checkpoint.newest()),
                "at",
                BigInteger.valueOf(checkpoint.readAt()));
    }

    private static Optional<OffsetCheckpoint> parse(Object json) {
        return json instanceof Map<?, ?> checkpoint
                        && checkpoint.get("to") instanceof Number to
                        && checkpoint.get("newest") instanceof Number newest
                        && checkpoint.get("at") instanceof Number at
                ? Optional.of(
                        OffsetCheckpoint.upTo(new ReadPosition(to.longValue(), newest.longValue()), at.longValue()))
                : Optional.empty();
    }

    /** Stores the due checkpoints until {@link #close} is called, and then all that are left. */
    public void storeUntilClosed(IndexRegistry registry) throws InterruptedException {
        while (!closed.await(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
            store(registry, takeDue(System.currentTimeMillis()));
        }
        // An attempt sends nothing for an index that is known to have its checkpoints.
        for (int attempt = 0; attempt < ATTEMPTS_AT_STOP; attempt++) {
            store(registry, raiseAndListUnstored());
        }
    }

    private static void store(IndexRegistry registry, List<String> indices) throws InterruptedException {
        for (String index : indices) {
            registry.storeCheckpoints(index);
        }
    }

    /** Raises all checkpoints, and returns the indices that lack some of theirs. */
    private synchronized List<String> raiseAndListUnstored() {
        indices.values().forEach(Index::raiseToCompletedOffsets);
        return indices.keySet().stream()
                .filter(name -> index(name).needsStoring)
                .toList();
    }

    /** Returns the indices that need storing and whose interval has ended, and begins their next interval. */
    synchronized List<String> takeDue(long now) {
        List<String> due = raiseAndListUnstored().stream()
                .filter(name -> now >= index(name).due)
                .toList();
        due.forEach(name -> index(name).due = nextDue(now));
        return due;
    }

    /** The interval varies, or tasks that have started together would overwrite each other's checkpoints every time. */
    private static long nextDue(long now) {
        return now + (long) (INTERVAL_MILLIS * ThreadLocalRandom.current().nextDouble(0.9, 1.1));
    }

    public void close() {
        closed.countDown();
    }
}
