package io.effectivelyonce.sink;

import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A request to read a partition again. It is {@linkplain PartitionAssignment#requestRewind made on one assignment}, and
 * {@link Rewinder} hands it to the next one. Nothing else keeps a rewind, so it ends with its assignment, and the next
 * task that gets the partition detects the cause again.
 *
 * <p>The <em>server</em> is the sink's database, whose offset store commits the offset together with the events, and
 * can lose commits in a failover.
 *
 * <p>For example, a task is about to read offset 120 and finds that the server has lost commits and stores 100. The
 * rewind then has the {@code origin} 120, and both {@code stored} and {@code newOffset} are 100. If the record at 95
 * still waits for its dead letter, the next assignment gets the rewind with the {@code newOffset} 95.
 *
 * @param newOffset the offset to seek to; the task goes further back if an earlier record has no outcome
 * @param origin the offset at which the task would have continued
 * @param stored the offset that the server had; a lower one afterwards means a further loss of commits
 * @param scan the records from the new offset on that the task skips
 * @param checkpoint the offset and timestamp that the partition is expected to have, if the reason is to check them
 */
public record Rewind(Reason reason, long newOffset, long origin, long stored, Scan scan, ReadPosition checkpoint) {

    /** As the new offset, this means the first record without an outcome, because every rewind goes back that far. */
    static final long COMMITTABLE = Long.MAX_VALUE;

    /** The origin and the stored offset of a rewind that doesn't come from the offset store. */
    private static final long UNKNOWN = -1;

    /** Why a partition is read again. */
    public enum Reason {
        /** The offset committed to Kafka is above the stored one. A record between the two would prove lost commits. */
        GAP("the task has begun above the stored offset"),
        LOST_COMMITS("the server has lost commits"),
        OTHER_TASK("another task has written, which could hide lost commits"),
        /**
         * No records arrive, so the task reads the last ones before its offset to compare them with the checkpoint.
         * Nothing is known to be wrong yet. The rewind can go below an offset that an operator has set, because the
         * table doesn't say which offset that is.
         */
        NO_RECORDS("Kafka delivers nothing below the stored offset"),
        ANOTHER_TOPIC("the stored offset may belong to another topic of the same name"),
        UNWRITTEN_RECORDS("the writer has left records to be read again"),
        CHECK_CHECKPOINT("a checkpoint has to be checked"),
        CHECKPOINT_CHECKED("the checkpoint has been checked");

        final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    /**
     * The first records after a rewind, which the task skips because they have had their outcome. If the task ends
     * during a scan, its successor treats the remaining records as in a replay.
     *
     * @param until the scan ends at this offset at the latest
     * @param resumeAt the scan ends at the first record with at least this timestamp
     */
    public record Scan(long until, long resumeAt) {
        private static final long NO_TIME_LIMIT = Long.MAX_VALUE;

        /** Skips nothing, because it ends before every offset. */
        public static final Scan NONE = upTo(-1);

        public static Scan upTo(long offset) {
            return new Scan(offset, NO_TIME_LIMIT);
        }

        boolean endsAt(SinkRecord record) {
            return record.originalKafkaOffset() >= until
                    || record.timestamp() == null
                    || record.timestamp() >= resumeAt;
        }
    }

    /** Returns a rewind to the offset that the server has stored, which skips nothing. */
    public static Rewind toStored(Reason reason, long stored, long origin) {
        return new Rewind(reason, stored, origin, stored, Scan.NONE, ReadPosition.NONE);
    }

    /**
     * Returns a rewind for a {@link CheckpointCheck}, which reads ahead to see whether the topic still matches the
     * checkpoint. The writer must give no outcome to the record that seemed too new for its offset. It gets that record
     * again, and then finds the result of the check in {@link PartitionAssignment#confirmsCheckpointAt}.
     */
    public static Rewind toCheck(ReadPosition checkpoint) {
        return new Rewind(Reason.CHECK_CHECKPOINT, COMMITTABLE, UNKNOWN, UNKNOWN, Scan.NONE, checkpoint);
    }

    /** Returns a rewind that says nothing about the server's offset. */
    static Rewind to(Reason reason, long target) {
        return new Rewind(reason, target, UNKNOWN, UNKNOWN, Scan.NONE, ReadPosition.NONE);
    }

    public boolean isFromOffsetStore() {
        return stored != UNKNOWN;
    }

    /**
     * Returns whether the task only looks for a sign of lost commits or of another topic. The task doesn't commit the
     * new offset of such a rewind, so that a successor finds the same offsets and looks again. Connect itself may still
     * commit the new offset, when it commits another partition of the task.
     */
    boolean isTentative() {
        return reason == Reason.GAP || reason == Reason.NO_RECORDS;
    }

    public boolean hasScan() {
        return !scan.equals(Scan.NONE);
    }

    public Rewind withNewOffset(long offset) {
        return new Rewind(reason, offset, origin, stored, scan, checkpoint);
    }

    /** Returns this rewind with the new offset {@code from}, and with a scan that begins there. */
    public Rewind withScan(long from, Scan newScan) {
        return new Rewind(reason, from, origin, stored, newScan, checkpoint);
    }
}
