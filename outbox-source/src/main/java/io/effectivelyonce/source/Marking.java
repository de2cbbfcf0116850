package io.effectivelyonce.source;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.RowMarker;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Marks published rows, and makes sure that the mark has worked: otherwise they would be published without end. */
final class Marking {
    private static final Logger LOG = LoggerFactory.getLogger(Marking.class);

    /**
     * Of a large batch whose rows were all changed, only so many are read again. A later row that still waits leads the
     * next batch.
     */
    private static final int CHECKED = 128;

    private final RepeatedWarning changed = new RepeatedWarning(InstantSource.system());
    private final Connection connection;
    private final Dialect dialect;
    private final SourceConfig config;

    Marking(Connection connection, Dialect dialect, SourceConfig config) {
        this.connection = connection;
        this.dialect = dialect;
        this.config = config;
    }

    /**
     * Marks rows of a batch. It must be the first change of its transaction, which it may begin again.
     *
     * @param last whether the stored batch is no longer needed
     */
    void mark(Outbox outbox, String batch, ReadRows read, boolean last) throws SQLException {
        // A server that lacks the batch has lost commits, and gives out the ids of their transactions again.
        boolean known = last && outbox.state().remove(connection, batch);
        ReadRows rows = known ? read : read.withoutVersions();
        RowMarker marker = outbox.marker();
        int marked = marker.mark(connection, rows);
        ReadRows checked = marked == rows.ids().size() ? rows.only(i -> i < CHECKED) : rows;
        if (!marker.pending(connection, checked.keys()).isEmpty()) {
            // Either others have changed these rows, or the mark doesn't work. Only the state before the mark tells
            // which.
            LOG.debug("Repeating the mark of batch {}: some of its rows are still pending", batch);
            connection.rollback();
            dialect.begin(connection);
            if (!dialect.describe(connection, config)
                    .table()
                    .key()
                    .equals(outbox.table().key())) {
                // The old key may no longer be unique. The retry reads the definition again.
                throw new SQLException("the table's primary key has changed", "40001");
            }
            List<List<String>> unchanged = marker.unchanged(connection, rows);
            marked = marker.mark(connection, rows);
            refuse(outbox, marker.pending(connection, unchanged));
            if (last) {
                outbox.state().remove(connection, batch);
            }
        }
        if (marked < rows.ids().size()) {
            warnOfChanged(outbox, rows.ids().size() - marked);
        }
    }

    /**
     * The rows as they can be looked for in a table whose primary key may have changed since they were read. Only their
     * digests identify them then. If their keys don't fit the present key at all, there are none. This may begin the
     * transaction again.
     */
    ReadRows findable(Outbox outbox, ReadRows rows) throws SQLException {
        if (rows.ids().isEmpty() || findsAny(outbox, rows.withoutVersions())) {
            return rows.withoutVersions();
        }
        warnOfChanged(outbox, rows.ids().size());
        return ReadRows.NONE;
    }

    private boolean findsAny(Outbox outbox, ReadRows rows) throws SQLException {
        if (rows.keys().get(0).size() != outbox.table().key().size()) {
            return false;
        }
        try {
            return !outbox.marker().unchanged(connection, rows).isEmpty();
        } catch (IllegalArgumentException noNumberOrBytes) {
            return false;
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(config.connection().kind(), e).kind() != DatabaseException.Kind.RECORD) {
                throw e;
            }
            connection.rollback();
            dialect.begin(connection);
            return false;
        }
    }

    private void warnOfChanged(Outbox outbox, int rows) {
        if (changed.isDue("")) {
            LOG.warn(
                    "{} published rows of {} were changed, marked or deleted before the task could mark"
                            + " them. The rows that are still pending are published again. That is expected after a"
                            + " failover or a change of the primary key. If this happens repeatedly, stop the other"
                            + " relay that reads the table, or the application that changes pending rows.",
                    rows,
                    outbox.table().name());
        }
    }

    private void refuse(Outbox outbox, List<List<String>> stillPending) {
        if (!stillPending.isEmpty()) {
            throw new ConnectException("Published rows of " + outbox.table().name() + " are still pending after "
                    + (outbox.table().deletesAtOnce(config)
                            ? "their DELETE"
                            : "SET " + outbox.table().rows().marking())
                    + ", and would be published again and again; the first has key " + stillPending.get(0)
                    + ". Remove the trigger or rule that prevents the change"
                    + (config.condition().isPresent()
                            ? ", or make " + SourceOptions.CONDITION + " false for a marked row"
                            : "")
                    + "; then restart the task");
        }
    }
}
