package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.dialect.CommitLoop;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.PendingRecord;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Tracks which events the server's commit loop has committed, for a sink without claims. Each writer has a row with a
 * <em>loop counter</em> for each partition in the offsets table. Each message sets its rows to a random number, and
 * each event increments the row of its partition in the transaction that applies the event. An event commits only if it
 * finds the number that the previous event left, so a loop that is still running after a lost connection can't overtake
 * a later loop.
 */
final class LoopCounters {
    /**
     * The loop counters of one message differ only in this many low bits. They increase by two, because an odd number
     * tells the loop to stop.
     */
    private static final int BITS = 12;

    private final int writer;
    private final RandomGenerator random;
    private final IdentityHashMap<PendingRecord<JdbcEvent>, CommitLoop.LoopCounterStep> steps = new IdentityHashMap<>();

    LoopCounters(int writer, RandomGenerator random) {
        this.writer = writer;
        this.random = random;
    }

    /**
     * Assigns values of the loop counters to the records of a new message, and stores the starting value in their rows.
     */
    void start(CommitLoop loop, List<PendingRecord<JdbcEvent>> records) throws DatabaseException {
        long first = random.nextLong(1, Long.MAX_VALUE >> BITS) << BITS;
        Map<TopicPartition, Long> values = new HashMap<>();
        steps.clear();
        for (PendingRecord<JdbcEvent> record : records) {
            TopicPartition row =
                    OffsetUpdates.loopCounterRow(record.assignment().partition(), writer);
            long before = values.getOrDefault(row, first);
            values.put(row, before + 2);
            steps.put(record, new CommitLoop.LoopCounterStep(row, before, before + 2));
        }
        loop.startLoopCounters(values.keySet(), first);
    }

    CommitLoop.LoopCounterStep of(PendingRecord<JdbcEvent> record) {
        return steps.get(record);
    }

    /**
     * Stops the previous message if the server is still running it, and returns the records that the message has
     * committed.
     */
    List<PendingRecord<JdbcEvent>> stop(CommitLoop loop, List<PendingRecord<JdbcEvent>> records)
            throws DatabaseException {
        List<PendingRecord<JdbcEvent>> sent =
                records.stream().filter(steps::containsKey).toList();
        Map<TopicPartition, Long> values = loop.stopLoopCounters(
                sent.stream().map(record -> of(record).row()).collect(Collectors.toSet()));
        return sent.stream()
                .filter(record -> {
                    long value = values.get(of(record).row());
                    return value >> BITS == of(record).after() >> BITS
                            && value >= of(record).after();
                })
                .toList();
    }
}
