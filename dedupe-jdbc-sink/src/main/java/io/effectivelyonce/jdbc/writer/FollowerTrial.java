package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.FailureTable.Followers;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds out whether records after a failed one could be written. Each is tried in a transaction that is rolled back, so it doesn't overtake
 * the failed one, and a crash leaves nothing behind.
 */
final class FollowerTrial {
    private static final int MAX_RECORDS = 5;

    /** Tries to write a record, and rolls back the transaction. */
    @FunctionalInterface
    interface Attempt {
        /** Whether its event would be applied; false for a duplicate, which proves nothing. */
        boolean succeeds(PendingRecord<JdbcEvent> record) throws DatabaseException;
    }

    private FollowerTrial() {}

    /**
     * Tries the next few records that use the same table or statements.
     *
     * @param following the records after the failed one, in order
     */
    static Followers of(PendingRecord<JdbcEvent> failed, Stream<PendingRecord<JdbcEvent>> following, Attempt attempt) {
        List<PendingRecord<JdbcEvent>> next = following
                .filter(record -> record.assignment().isActive() && isSimilar(failed.event(), record.event()))
                .limit(MAX_RECORDS)
                .toList();
        int written = 0;
        int refused = 0;
        for (PendingRecord<JdbcEvent> record : next) {
            try {
                written += attempt.succeeds(record) ? 1 : 0;
            } catch (DatabaseException e) {
                if (e.kind() == Kind.ENVIRONMENT) {
                    return Followers.NONE;
                }
                refused += e.kind() == Kind.UNDECIDED || e.kind() == Kind.CONFIGURATION ? 1 : 0;
            } catch (RecordException e) {
                // this record is invalid itself, which proves nothing
            }
        }
        if (written > refused) {
            return Followers.WRITTEN;
        }
        return refused > 0 ? Followers.REFUSED : Followers.NONE;
    }

    private static boolean isSimilar(JdbcEvent event, JdbcEvent other) {
        return event.row().isPresent()
                ? other.row().filter(row -> row.sameTable(event.row().get())).isPresent()
                : other.runs().stream()
                        .map(StatementRun::statement)
                        .anyMatch(statement -> event.runs().stream()
                                .anyMatch(run -> run.statement().position() == statement.position()));
    }
}
