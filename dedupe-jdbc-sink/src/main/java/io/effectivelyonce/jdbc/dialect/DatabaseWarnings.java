package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.SortedSessionState;
import io.effectivelyonce.jdbc.config.StatementConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects for the CLI the warnings that a task logs at its start, because a running connector isn't validated. */
public final class DatabaseWarnings {
    private DatabaseWarnings() {}

    /** Must be called outside of transactions, and leaves the connection without auto-commit. */
    public static List<String> of(JdbcSinkConfig config, Dialect dialect, Connection connection) throws SQLException {
        Set<String> warnings = new LinkedHashSet<>();
        SortedSessionState.warning(config).ifPresent(warnings::add);
        connection.setAutoCommit(false);
        dialect.limitWaits(connection);
        for (StatementConfig statement : config.statements()) {
            warnings.addAll(dialect.warnings(connection, statement));
        }
        if (dialect.claimsTable().isPresent()) {
            dialect.claimsTable().get().retentionProblem(connection).ifPresent(warnings::add);
        }
        connection.rollback();
        return List.copyOf(warnings);
    }
}
