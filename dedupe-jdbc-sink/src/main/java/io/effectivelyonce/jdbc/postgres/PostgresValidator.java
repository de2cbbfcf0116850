package io.effectivelyonce.jdbc.postgres;

import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.StatementOptions;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.postgres.table.PostgresTriggersAndCascades;
import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates the configured statements, or the options of table mode, against the database. */
final class PostgresValidator {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresValidator.class);

    private final JdbcSinkConfig config;
    private final DatabaseCheck database;

    PostgresValidator(JdbcSinkConfig config, DatabaseCheck database) {
        this.config = config;
        this.database = database;
    }

    void check(Connection connection) throws SQLException {
        if (config.table().isPresent()) {
            checkTriggersAndCascades(connection);
        }
        for (StatementConfig statement : config.allStatements()) {
            database.run(
                    connection,
                    StatementOptions.sqlOf(statement.name()),
                    "statement '" + statement + "'",
                    () -> new PostgresStatementValidator(connection, statement).problem());
        }
    }

    private void checkTriggersAndCascades(Connection connection) throws SQLException {
        database.run(connection, TableModeOptions.REPLICATION_ROLE, "inspecting foreign keys and triggers", () -> {
            PostgresTriggersAndCascades rules =
                    PostgresTriggersAndCascades.read(connection, config.table().orElseThrow());
            rules.warning().map(PrintedSql::of).ifPresent(LOG::warn);
            return rules.problem();
        });
    }
}
