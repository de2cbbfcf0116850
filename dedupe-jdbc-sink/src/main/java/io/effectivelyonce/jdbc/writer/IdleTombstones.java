package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks tombstones that don't delete a row. Such a tombstone is invalid if its row exists. It is checked only when it
 * is first read, because in a replay the row may have been written by a later record.
 */
final class IdleTombstones {
    private IdleTombstones() {}

    /**
     * Returns the results of such tombstones among the records of a transaction that has read its stored offsets.
     *
     * @throws RecordException if a tombstone's row exists. It is also thrown to have a batch split until the tombstone
     *     is alone, because the records before it may insert or delete the row.
     */
    static List<WriteResult<JdbcEvent>> check(
            WriteSession session, List<PendingRecord<JdbcEvent>> records, Optional<OffsetUpdates> offsets)
            throws DatabaseException {
        List<WriteResult<JdbcEvent>> results = new ArrayList<>();
        for (PendingRecord<JdbcEvent> record : records) {
            if (record.event().isOnlyChecked()) {
                Change change = record.event().change();
                boolean isFirstReading = offsets.isEmpty() || !offsets.get().wasReadBefore(record);
                if (isFirstReading && (records.size() > 1 || session.changes().mayHaveRow(change))) {
                    throw change.errorIfRowExists().orElseThrow();
                }
                results.add(new WriteResult.Done<>(record, Outcome.FILTERED));
            }
        }
        return results;
    }
}
