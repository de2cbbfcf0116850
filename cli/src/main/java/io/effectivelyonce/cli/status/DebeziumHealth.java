package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseError;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Diagnoses a Debezium connector by logging in to its database with its credentials. On PostgreSQL it also checks
 * publication and grants.
 */
final class DebeziumHealth {
    private static final Health RUNNING = new Health(Health.State.RUNNING, "", "");
    private static final String SNAPSHOT_TABLES = "snapshot.include.collection.list";

    private static final String UNPUBLISHED = """
            SELECT pattern FROM unnest(?::text[]) AS pattern
            WHERE NOT EXISTS (SELECT FROM pg_publication_tables
                              WHERE pubname = ? AND schemaname || '.' || tablename ~* ('^(' || pattern || ')$'))""";

    /**
     * Finds the listed tables that are partitioned while the publication sends changes under the names of partitions,
     * and tells for each of them whether the publication has it.
     */
    private static final String PARTITIONED = """
            SELECT (puballtables OR EXISTS (SELECT FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = c.oid))::text
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace, pg_publication p
            WHERE relkind = 'p' AND NOT pubviaroot
                AND EXISTS (SELECT FROM unnest(?::text[]) AS pattern WHERE nspname || '.' || relname ~* ('^(' || pattern || ')$'))
                AND pubname = ?""";

    /**
     * Finds the grants that a snapshot lacks. If the replication slot is active, the snapshot is over and Debezium
     * needs no grant.
     */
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

    /** Returns the state RUNNING if nothing is wrong, and for a connector whose database the CLI doesn't support. */
    static Health of(Connector connector, WorkerConfig worker) throws SQLException {
        Optional<ConnectionConfig> login = SourceDatabase.login(connector, worker);
        if (login.isEmpty()) {
            return RUNNING;
        }
        boolean postgres = login.get().kind() == DatabaseKind.POSTGRES;
        try (Connection connection = ConnectionFactory.connect(login.get().within(ServerCheck.LIMIT_SECONDS))) {
            return postgres ? checkPublication(connection, worker.resolve(connector.config())) : RUNNING;
        } catch (SQLException e) {
            // MySQL has responded, and Debezium's driver may have the setting that this connection lacks.
            if (!postgres && SourceDatabase.classify(e, connector, worker).is(DatabaseError.LoginProblem.SETTING)) {
                return RUNNING;
            }
            throw e;
        }
    }

    private static Health checkPublication(Connection connection, Map<String, String> options) throws SQLException {
        String name = options.getOrDefault("publication.name", "dbz_publication");
        List<String> missing = "pgoutput".equals(options.get("plugin.name"))
                ? Sql.texts(connection, UNPUBLISHED, patterns(options, "table.include.list"), name)
                : List.of();
        return missing.isEmpty() ? checkGrants(connection, options) : unpublished(connection, missing, name);
    }

    private static Health unpublished(Connection connection, List<String> tables, String publication)
            throws SQLException {
        String alter = "ALTER PUBLICATION " + publication;
        String viaRoot = alter + " SET (publish_via_partition_root = true)";
        String snapshot = "; earlier rows need a snapshot";
        List<String> partitioned = Sql.texts(connection, PARTITIONED, tables.toArray(String[]::new), publication);
        if (partitioned.contains("true")) {
            return Health.stuck(
                    "publication " + publication + " sends the changes of a partitioned table under the names of its"
                            + " partitions, which table.include.list doesn't match",
                    "run " + viaRoot + snapshot);
        }
        return Health.stuck(
                String.join(", ", tables) + " is not in publication " + publication,
                "run " + (partitioned.isEmpty() ? "" : viaRoot + ", and ") + alter + " ADD TABLE with it" + snapshot);
    }

    /**
     * If the database refuses a snapshot, Debezium retries it forever while Connect reports the connector as RUNNING.
     */
    private static Health checkGrants(Connection connection, Map<String, String> options) throws SQLException {
        String[] tables =
                patterns(options, options.containsKey(SNAPSHOT_TABLES) ? SNAPSHOT_TABLES : "table.include.list");
        List<String> grants =
                Sql.texts(connection, MISSING_GRANTS, tables, options.getOrDefault("slot.name", "debezium"));
        return grants.isEmpty() || RawOptions.text(options, "snapshot.mode").matches("(?i)no_data|never")
                ? RUNNING
                : Health.stuck("its role may not read a table for the snapshot", "run " + String.join("; ", grants));
    }

    private static String[] patterns(Map<String, String> options, String list) {
        return RawOptions.list(options, list).toArray(String[]::new);
    }
}
