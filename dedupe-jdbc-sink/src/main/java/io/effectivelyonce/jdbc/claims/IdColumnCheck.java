package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Optional;

/** Rejects event IDs that the claims table would truncate, or would treat as equal to other IDs. */
public final class IdColumnCheck {
    private final ClaimsTable table;
    private final Connection connection;
    private Optional<ClaimsColumn> column;

    public IdColumnCheck(ClaimsTable table, Connection connection, ClaimsLayout layout) {
        this.table = table;
        this.connection = connection;
        this.column = layout.column(ClaimsLayout.EVENT_ID);
    }

    /**
     * Checks the IDs. Must be called between the transactions of a connection without auto-commit.
     *
     * @throws RecordException if the column can't hold one of the IDs
     */
    public void requireStorable(Collection<EventId> ids) throws SQLException {
        if (problem(ids).isEmpty()) {
            return;
        }
        // The column is read again, because an operator may have altered it in order to redrive this very record.
        column = table.layout(connection).column(ClaimsLayout.EVENT_ID);
        connection.rollback();
        Optional<String> problem = problem(ids);
        if (problem.isPresent()) {
            throw new RecordException("the event ID " + problem.get() + " in " + table + "; alter that column, or"
                    + " correct the ID that " + EventIdOptions.FROM + " selects");
        }
    }

    private Optional<String> problem(Collection<EventId> ids) {
        if (column.isEmpty() || !column.get().isExactText()) {
            return Optional.empty();
        }
        for (EventId id : ids) {
            Optional<String> problem = column.get().whyNotStorable(id.text());
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }
}
