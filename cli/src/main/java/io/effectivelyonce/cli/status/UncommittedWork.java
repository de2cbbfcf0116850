package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Distinguishes a restarted task from a stalled task. Both have overdue records and no recent commit, but a restarted
 * task has already written those records, and is only waiting for Connect's next commit.
 */
final class UncommittedWork {
    /** No restart explains why a record that was written stays uncommitted for longer. */
    private static final Duration MAX_RESTART = Duration.ofHours(1);

    /** A task that has reached the last overdue records isn't held up, so only this many are looked up. */
    private static final int LAST_RECORDS = 100;

    private UncommittedWork() {}

    /** Returns whether the target has the overdue records of the partition that this record is the first of. */
    static boolean isWritten(Sink sink, ConsumerRecord<byte[], byte[]> first, Instant overdueBefore) {
        return first.timestamp() > overdueBefore.minus(MAX_RESTART).toEpochMilli()
                && sink.check("the uncommitted records", () -> lookUp(sink, first, overdueBefore), false);
    }

    private static boolean lookUp(Sink sink, ConsumerRecord<byte[], byte[]> first, Instant overdueBefore) {
        RecordPosition start = RecordPosition.of(first);
        long until = sink.reader().ranges(List.of(first.topic()), overdueBefore).stream()
                .filter(recent -> recent.partition().equals(start.partition()))
                .mapToLong(recent -> Math.max(recent.from(), start.offset() + 1))
                .findAny()
                .orElseThrow();
        Long stored = sink.inspector().storedOffsets(List.of(start.partition())).get(start.partition());
        OffsetRange rest =
                new OffsetRange(start.partition(), start.offset(), until).notBefore(stored == null ? 0 : stored);
        return (rest.from() > start.offset() || areDone(sink, List.of(first)))
                && sink.reader()
                        .allBatchesMatch(List.of(rest.notBefore(until - LAST_RECORDS)), batch -> areDone(sink, batch));
    }

    private static boolean areDone(Sink sink, List<ConsumerRecord<byte[], byte[]>> records) {
        return sink.records().lookUp(records).stream()
                .allMatch(each -> each.isKnownToTarget() || each.isAppliedDelete() || each.isDropped());
    }
}
