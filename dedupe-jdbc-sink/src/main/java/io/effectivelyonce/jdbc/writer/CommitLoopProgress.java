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
 * Tells how far the server's loop has got, for a sink without claims. Each writer has a row for each partition in the offsets table. A
 * message gives its rows a random number, and each event raises the row of its partition in its own transaction. An event only commits if
 * it finds the number that the previous one left, so a loop that was abandoned can't overtake a later one.
 */
final class CommitLoopProgress {
    /** The numbers of one message differ only in this many low bits. They rise by two, because an odd number ends the loop. */
    private static final int BITS = 12;

    private final int writer;
    private final RandomGenerator random;
    private final IdentityHashMap<PendingRecord<JdbcEvent>, CommitLoop.Progress> steps = new IdentityHashMap<>();

    CommitLoopProgress(int writer, RandomGenerator random) {
        this.writer = writer;
        this.random = random;
    }

    /** Begins a message with these records. */
    void start(CommitLoop loop, List<PendingRecord<JdbcEvent>> records) throws DatabaseException {
        long first = random.nextLong(1, Long.MAX_VALUE >> BITS) << BITS;
        Map<TopicPartition, Long> values = new HashMap<>();
        steps.clear();
        for (PendingRecord<JdbcEvent> record : records) {
            TopicPartition row = OffsetUpdates.progressRow(record.assignment().partition(), writer);
            long before = values.getOrDefault(row, first);
            values.put(row, before + 2);
            steps.put(record, new CommitLoop.Progress(row, before, before + 2));
        }
        loop.startProgress(values.keySet(), first);
    }

    CommitLoop.Progress of(PendingRecord<JdbcEvent> record) {
        return steps.get(record);
    }

    /** Ends the last message if the server is still running it, and returns those of the records that it has committed. */
    List<PendingRecord<JdbcEvent>> stop(CommitLoop loop, List<PendingRecord<JdbcEvent>> records)
            throws DatabaseException {
        List<PendingRecord<JdbcEvent>> sent =
                records.stream().filter(steps::containsKey).toList();
        Map<TopicPartition, Long> values =
                loop.stopProgress(sent.stream().map(record -> of(record).row()).collect(Collectors.toSet()));
        return sent.stream()
                .filter(record -> {
                    long value = values.get(of(record).row());
                    return value >> BITS == of(record).after() >> BITS
                            && value >= of(record).after();
                })
                .toList();
    }
}
