package io.effectivelyonce.source;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.RowUpdater;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the rows of a batch as published, with an UPDATE or a DELETE, and checks that they are no longer pending.
 * Otherwise they would be published forever.
 *
 * <p>A row is <em>pending</em> while the source's query selects it. {@link ReadRows} holds three things for each row as
 * it was read: its key, a <em>digest</em> of its values, and the ID of the transaction that wrote it. A row is updated
 * only if it is unchanged, which is checked cheaply by its transaction ID, with its digest as the fallback. A key alone
 * isn't enough, because after a failover a serial key can belong to another event.
 */
final class BatchUpdater {
    private static final Logger LOG = LoggerFactory.getLogger(BatchUpdater.class);

    /**
     * If the update has reached every row of a batch, only this many are checked afterwards. Should one of the others
     * still be pending, it comes first in the next batch, and is checked then.
     */
    private static final int MAX_ROWS_CHECKED = 128;

    private static final String SERIALIZATION_FAILURE = "40001";

    private final RepeatedWarning changedRowsWarning = new RepeatedWarning(InstantSource.system());
    private final Connection connection;
    private final Dialect dialect;
    private final SourceConfig config;

    BatchUpdater(Connection connection, Dialect dialect, SourceConfig config) {
        this.connection = connection;
        this.dialect = dialect;
        this.config = config;
    }

    /**
     * Sets those rows of a batch as published that are still as they were read. This must be the first change of its
     * transaction, because it may roll the transaction back and begin it again.
     *
     * @param removeStoredBatch whether to delete the batch's row from {@code outbox_source_batches}, the table in which
     *     the source keeps its unfinished batches
     */
    void setAsPublished(Outbox outbox, String batch, ReadRows read, boolean removeStoredBatch) throws SQLException {
        // A server that lacks the batch has lost commits, and reuses their transaction IDs.
        boolean serverHasBatch = removeStoredBatch && outbox.state().remove(connection, batch);
        // So a row's transaction ID (xmin in PostgreSQL) shows that it is unchanged only if the server has the batch.
        ReadRows rows = serverHasBatch ? read : read.withoutTransactionIds();
        RowUpdater updater = outbox.updater();
        int updated = updater.setAsPublished(connection, rows);
        ReadRows checked = updated == rows.ids().size() ? rows.only(position -> position < MAX_ROWS_CHECKED) : rows;
        if (!updater.pending(connection, checked.keys()).isEmpty()) {
            // Either others have changed these rows, or the update doesn't work. To tell which, find the rows that
            // were unchanged before the update, and repeat it: none of those rows may be pending afterwards.
            LOG.debug("Repeating the update of batch {}: some of its rows are still pending", batch);
            connection.rollback();
            dialect.begin(connection);
            failIfPrimaryKeyChanged(outbox);
            List<List<String>> unchanged = updater.unchanged(connection, rows);
            updated = updater.setAsPublished(connection, rows);
            failIfStillPending(outbox, updater.pending(connection, unchanged));
            if (removeStoredBatch) {
                outbox.state().remove(connection, batch);
            }
        }
        if (updated < rows.ids().size()) {
            warnOfChanged(outbox, rows.ids().size() - updated);
        }
    }

    /**
     * The old key may no longer be unique. The SQLSTATE makes the task retry, and the retry reads the definition again.
     */
    private void failIfPrimaryKeyChanged(Outbox outbox) throws SQLException {
        if (!dialect.describe(connection, config)
                .table()
                .key()
                .equals(outbox.table().key())) {
            throw new SQLException("the table's primary key has changed", SERIALIZATION_FAILURE);
        }
    }

    /**
     * Prepares rows for {@link #setAsPublished} if the table's primary key may have changed since they were read.
     * Returns them without their transaction IDs, so that only their digests identify them, or returns no rows if their
     * keys find none. This may roll the transaction back and begin it again.
     */
    ReadRows identifiedByDigest(Outbox outbox, ReadRows rows) throws SQLException {
        if (rows.ids().isEmpty() || findsAny(outbox, rows.withoutTransactionIds())) {
            return rows.withoutTransactionIds();
        }
        warnOfChanged(outbox, rows.ids().size());
        return ReadRows.NONE;
    }

    /**
     * Returns whether any of the rows is found unchanged by its old key. That key may not fit the new key columns, by
     * its number of values or by their types, and then finds nothing.
     */
    private boolean findsAny(Outbox outbox, ReadRows rows) throws SQLException {
        if (rows.keys().get(0).size() != outbox.table().key().size()) {
            return false;
        }
        try {
            return !outbox.updater().unchanged(connection, rows).isEmpty();
        } catch (IllegalArgumentException keyDoesNotFitType) {
            return false;
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(config.connection().kind(), e).kind() != DatabaseException.Kind.RECORD) {
                throw e;
            }
            // The server has refused a key's value, which may have aborted the transaction.
            connection.rollback();
            dialect.begin(connection);
            return false;
        }
    }

    private void warnOfChanged(Outbox outbox, int rows) {
        if (changedRowsWarning.isDue(/* newReason= */ "")) {
            LOG.warn(
                    "{} published rows of {} were changed or deleted before the task could mark them as"
                            + " published. The rows that are still pending are published again. That is expected after"
                            + " a failover or a change of the primary key. If this happens repeatedly, stop the other"
                            + " relay that reads the table, or the application that changes pending rows.",
                    rows,
                    outbox.table().name());
        }
    }

    private void failIfStillPending(Outbox outbox, List<List<String>> stillPending) {
        if (!stillPending.isEmpty()) {
            throw new ConnectException("Published rows of " + outbox.table().name() + " are still pending after "
                    + (outbox.table().deletesAtOnce(config)
                            ? "their DELETE"
                            : "SET " + outbox.table().rows().publishingAssignments())
                    + ", and would be published again and again; the first has key " + stillPending.get(0)
                    + ". Remove the trigger or rule that prevents the change"
                    + (config.condition().isPresent()
                            ? ", or make " + SourceOptions.CONDITION + " false for a published row"
                            : "")
                    + "; then restart the task");
        }
    }
}
