package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.jdbc.offsets.OffsetUpdates.Row;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/**
 * The rows of the offsets table that make up a partition's {@link OffsetCheckpoint}, as a transaction has found them.
 * Two rows are raised together with the partition's offset: {@code TOPIC (read until)} has the offset after the last
 * record that was read, and {@code TOPIC (newest)} has the highest timestamp up to there.
 *
 * <p>Earlier releases and operators move the partition's offset without these rows, so the checkpoint's offset is
 * stored separately.
 */
record StoredCheckpoint(Row offset, Row until, Row newest, Row counterRow) {

    static final String UNTIL = " (read until)";
    static final String NEWEST = " (newest)";

    /** A transaction reads these rows besides that of the offset. */
    static final List<String> SUFFIXES = List.of(UNTIL, NEWEST, OffsetUpdate.COUNTER);

    private static final Row MISSING = new Row(0, 0);

    /** Without timestamps, the sink is assumed to have been at most this far behind at its last transaction. */
    private static final Duration ASSUMED_LAG = Duration.ofHours(1);

    static StoredCheckpoint in(Map<TopicPartition, Row> rows, TopicPartition partition) {
        Function<String, Row> find = suffix -> rows.getOrDefault(row(partition, suffix), MISSING);
        return new StoredCheckpoint(
                find.apply(""), find.apply(UNTIL), find.apply(NEWEST), find.apply(OffsetUpdate.COUNTER));
    }

    static TopicPartition row(TopicPartition partition, String suffix) {
        return new TopicPartition(partition.topic() + suffix, partition.partition());
    }

    /** Returns the numbers that store a position, by their rows. */
    static Map<TopicPartition, Long> values(TopicPartition partition, ReadPosition position) {
        return Map.of(row(partition, UNTIL), position.offset() + 1, row(partition, NEWEST), position.newest());
    }

    /** Returns how far the sink has read. An operator may have set the partition's offset back from there. */
    long highestOffset() {
        return Math.max(offset.next(), until.next());
    }

    /** Returns the stored checkpoint. If there is none, the result covers no offset. */
    OffsetCheckpoint checkpoint() {
        return OffsetCheckpoint.upTo(new ReadPosition(until.next() - 1, newest.next()), until.updated());
    }

    /**
     * Returns the stored checkpoint, and a weaker one if the partition's offset was raised beyond the stored
     * checkpoint.
     */
    List<OffsetCheckpoint> checkpoints() {
        return offset.next() > until.next() && offset.updated() > 0
                ? List.of(
                        checkpoint(),
                        OffsetCheckpoint.withoutTimestamps(
                                offset.next() - 1, Math.max(offset.updated(), newest.next())))
                : List.of(checkpoint());
    }

    /**
     * Returns the timestamp at whose first occurrence in another topic of the same name the sink must resume. A mirror
     * keeps the order of the records, so those before the newest one that the database has seen have had their outcome,
     * whatever their clocks said. A timestamp in the future is not trusted, because its record may be missing from the
     * other topic.
     *
     * @param claimsSince the claims of older records may have expired, so such records are not written a second time
     */
    long resumeAt(long claimsSince) {
        boolean storedWithOffset = until.next() > 0 && until.updated() <= offset.updated();
        long last = storedWithOffset
                ? Math.min(newest.next(), until.updated())
                : Math.max(offset.updated(), counterRow.updated());
        long first = storedWithOffset ? last : last - ASSUMED_LAG.toMillis();
        return Math.max(first, Math.min(claimsSince, last + 1));
    }
}
