package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.writer.FailurePolicy.NextRecords;
import io.effectivelyonce.jdbc.writer.TransactionResult.Committed;
import io.effectivelyonce.jdbc.writer.TransactionResult.Misconfigured;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordOrTable;
import io.effectivelyonce.jdbc.writer.TransactionResult.Repeat;
import io.effectivelyonce.jdbc.writer.TransactionResult.Unavailable;
import io.effectivelyonce.sink.PendingRecord;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds out whether the records after a failed record could be written, which tells an invalid record from a table that
 * refuses all records. Each record is tried in a transaction that is rolled back, so it doesn't overtake the failed
 * record, and a crash leaves nothing behind.
 */
final class NextRecordsProbe {
    private static final int MAX_RECORDS = 5;

    /** The new session needs one repeat to read the table, and another if the event itself alters that table. */
    private static final int MAX_REPEATS = 2;

    private NextRecordsProbe() {}

    /**
     * Tries the next few records that use the same table or statements as the failed record.
     *
     * @param following the records after the failed one, in order
     * @param orOthers whether to try records of other tables or statements if there is no such record
     * @param dryRun writes a record and rolls it back
     */
    static NextRecords of(
            PendingRecord<JdbcEvent> failed,
            Stream<PendingRecord<JdbcEvent>> following,
            boolean orOthers,
            Function<PendingRecord<JdbcEvent>, TransactionResult> dryRun) {
        List<PendingRecord<JdbcEvent>> all = following
                .filter(record ->
                        record.assignment().isActive() && record.event().error().isEmpty())
                // A duplicate of the failed event would fail too, and make the table look faulty.
                .filter(record -> record.event().id().isEmpty()
                        || !record.event().id().equals(failed.event().id()))
                .toList();
        Predicate<PendingRecord<JdbcEvent>> similar = record -> isSimilar(failed.event(), record.event());
        boolean any = orOthers && all.stream().noneMatch(similar);
        List<PendingRecord<JdbcEvent>> next = all.stream()
                .filter(similar.or(record -> any && !isDeletion(record.event())))
                .limit(MAX_RECORDS)
                .toList();
        int written = 0;
        int refused = 0;
        for (PendingRecord<JdbcEvent> record : next) {
            TransactionResult result = dryRun.apply(record);
            for (int repeats = 0; repeats < MAX_REPEATS && result instanceof Repeat; repeats++) {
                result = dryRun.apply(record);
            }
            if (result instanceof Unavailable) {
                return NextRecords.NONE;
            }
            // A duplicate proves nothing about the table, and neither does a record that is itself invalid.
            if (result instanceof Committed done
                    && TransactionWriter.isApplied(done.results().get(0))) {
                written++;
            } else if (result instanceof RecordOrTable || result instanceof Misconfigured) {
                refused++;
            }
        }
        if (written > refused) {
            return NextRecords.WRITTEN;
        }
        return refused > 0 ? NextRecords.REFUSED : NextRecords.NONE;
    }

    /** A successful deletion proves little, because a table that refuses every new row still accepts deletions. */
    private static boolean isDeletion(JdbcEvent event) {
        return event.change().isDeletion();
    }

    private static boolean isSimilar(JdbcEvent event, JdbcEvent other) {
        return event.change().hasTargetOf(other.change()) && (!isDeletion(other) || isDeletion(event));
    }
}
