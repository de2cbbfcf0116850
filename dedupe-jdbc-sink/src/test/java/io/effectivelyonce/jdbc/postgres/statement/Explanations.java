package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.localstack.PostgresExtension;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Asks how the statements of a configuration would be sent. */
final class Explanations {
    private Explanations() {}

    static List<StatementExplanation> of(PostgresExtension postgres, JdbcSinkProperties setup) {
        JdbcSinkConfig config = JdbcSinkConfig.of(setup.config());
        try (Connection connection = postgres.connection()) {
            return PostgresStatements.describe(connection, config, new LockTimeout(connection, config.backsOff()))
                    .explain(config.runOrder());
        } catch (SQLException | DatabaseException e) {
            throw new IllegalStateException(e);
        }
    }

    static StatementExplanation of(PostgresExtension postgres, String sql) {
        return of(postgres, JdbcSinkProperties.oneStatement(postgres).set("statements.one.sql", sql))
                .get(0);
    }
}
