package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.DebeziumLogin;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseError;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Logs in to the database of a Debezium connector as that does. */
final class DebeziumHealth {
    private static final String SNAPSHOT_TABLES = "snapshot.include.collection.list";

    private static final String UNPUBLISHED = """
            SELECT string_agg(pattern, ', ') FROM unnest(?::text[]) AS pattern
            WHERE NOT EXISTS (SELECT FROM pg_publication_tables
                              WHERE pubname = ? AND schemaname || '.' || tablename ~* ('^(' || pattern || ')$'))""";

    /** Only a snapshot reads the tables, and it comes before Debezium uses its slot. */
    private static final String MISSING_GRANTS = """
            SELECT DISTINCT format('GRANT %s TO %I', privilege, current_user)
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace, LATERAL (VALUES
                (format('SELECT ON %I.%I', nspname, relname), has_any_column_privilege(c.oid, 'SELECT')),
                (format('USAGE ON SCHEMA %I', nspname), has_schema_privilege(n.oid, 'USAGE'))) AS needed (privilege, granted)
            WHERE relkind IN ('r', 'p') AND NOT granted
                AND EXISTS (SELECT FROM unnest(?::text[]) AS pattern WHERE nspname || '.' || relname ~* ('^(' || pattern || ')$'))
                AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = ? AND active)
            ORDER BY 1""";

    private DebeziumHealth() {}

    /** Empty if there is nothing to report, as for any other connector. */
    static Optional<Health> of(Connector connector, WorkerConfig worker) throws SQLException {
        return switch (DebeziumLogin.database(connector.className())) {
            case "Postgres" -> postgres(worker.resolve(connector.config()));
            case "MySql", "MariaDb" -> mySql(worker.resolve(connector.config()));
            default -> Optional.empty();
        };
    }

    private static Optional<Health> postgres(Map<String, String> debezium) throws SQLException {
        try (Connection connection = connect(DebeziumLogin.postgres(debezium))) {
            Optional<Health> unpublished = "pgoutput".equals(debezium.get("plugin.name"))
                    ? publication(connection, debezium)
                    : Optional.empty();
            return unpublished.isPresent() ? unpublished : snapshot(connection, debezium);
        }
    }

    /** Debezium repeats a snapshot that is refused, and stays RUNNING. */
    private static Optional<Health> snapshot(Connection connection, Map<String, String> debezium) throws SQLException {
        if (OptionText.text(debezium, "snapshot.mode").matches("(?i)no_data|never")) {
            return Optional.empty();
        }
        String list = debezium.containsKey(SNAPSHOT_TABLES) ? SNAPSHOT_TABLES : "table.include.list";
        List<String> grants = Sql.texts(
                connection,
                MISSING_GRANTS,
                OptionText.list(debezium, list).toArray(String[]::new),
                debezium.getOrDefault("slot.name", "debezium"));
        return grants.isEmpty()
                ? Optional.empty()
                : Optional.of(Health.of(
                        Health.State.STUCK,
                        "its role may not read a table for the snapshot",
                        "run " + String.join("; ", grants)));
    }

    private static Optional<Health> publication(Connection connection, Map<String, String> debezium)
            throws SQLException {
        String name = debezium.getOrDefault("publication.name", "dbz_publication");
        String[] tables = OptionText.list(debezium, "table.include.list").toArray(String[]::new);
        return Sql.text(connection, UNPUBLISHED, tables, name)
                .map(missing -> Health.of(
                        Health.State.STUCK,
                        missing + " is not in publication " + name,
                        "run ALTER PUBLICATION " + name + " ADD TABLE with it; earlier rows need a snapshot"));
    }

    private static Optional<Health> mySql(Map<String, String> debezium) throws SQLException {
        try (Connection connection = connect(DebeziumLogin.mySql(debezium))) {
            return Optional.empty();
        } catch (SQLException e) {
            // the server has answered, and Debezium's driver may have settings that this connection lacks
            if (SqlStateClassifier.beforeAnyRecord(DatabaseKind.MYSQL, "connecting", e)
                    .is(DatabaseError.LoginProblem.SETTING)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Connection connect(ConnectionConfig login) throws SQLException {
        return ConnectionFactory.connect(login.within(ServerCheck.LIMIT_SECONDS));
    }
}
