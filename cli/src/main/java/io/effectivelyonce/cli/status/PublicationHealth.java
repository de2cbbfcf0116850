package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.DebeziumOptions;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks that the publication of a Debezium connector for PostgreSQL includes the tables that the connector lists. */
final class PublicationHealth {
    private static final String VIA_ROOT = "(publish_via_partition_root = true)";

    /**
     * Finds the patterns that match neither a table of the publication nor the parent of a listed partition in it. The
     * parameters are the patterns and the publication.
     */
    private static final String UNPUBLISHED = """
            WITH listed AS (SELECT pattern, '^(' || pattern || ')$' AS regex FROM unnest(?::text[]) AS pattern),
            published AS (SELECT schemaname, tablename, schemaname || '.' || tablename AS name
                          FROM pg_publication_tables WHERE pubname = ?),
            unmatched AS MATERIALIZED (SELECT * FROM listed WHERE NOT EXISTS (SELECT FROM published WHERE name ~* regex)),
            parents AS MATERIALIZED (
                SELECT pg_partition_ancestors(c.oid)::oid AS oid
                FROM published JOIN pg_namespace n ON nspname = schemaname
                    JOIN pg_class c ON relnamespace = n.oid AND relname = tablename AND relispartition
                WHERE EXISTS (SELECT FROM listed WHERE nspname || '.' || relname ~* regex))
            SELECT pattern FROM unmatched
            WHERE NOT EXISTS (SELECT FROM parents JOIN pg_class USING (oid) JOIN pg_namespace n ON n.oid = relnamespace
                              WHERE nspname || '.' || relname ~* regex)""";

    /**
     * Finds the tables that match a pattern, and whose changes the publication could send under those tables' names.
     * The parameters are the publication and the patterns. The columns are the components of {@link Table}, in their
     * order.
     */
    private static final String TABLES = """
            SELECT format('%I.%I', nspname, relname), relkind = 'p' AND pubviaroot IS NOT TRUE,
                puballtables OR EXISTS (SELECT FROM pg_publication_rel WHERE prpubid = p.oid AND prrelid = c.oid),
                relreplident IN ('f', 'i')
                    OR (relreplident = 'd' AND EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary))
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace LEFT JOIN pg_publication p ON pubname = ?
            WHERE relkind IN ('r', 'p') AND relpersistence = 'p' AND NOT (relispartition AND pubviaroot IS TRUE)
                AND nspname NOT IN ('pg_catalog', 'information_schema')
                AND EXISTS (SELECT FROM unnest(?::text[]) AS pattern WHERE nspname || '.' || relname ~* ('^(' || pattern || ')$'))
            ORDER BY 1""";

    /**
     * A table that the connector lists, and whose changes it doesn't get.
     *
     * @param needsRoot whether it is partitioned, and its changes would be sent under the names of its partitions
     * @param isAdded whether the publication already has it
     * @param hasReplicaIdentity whether it has a replica identity, without which a published table takes only inserts
     */
    private record Table(String name, boolean needsRoot, boolean isAdded, boolean hasReplicaIdentity) {}

    private final Connection connection;
    private final Map<String, String> options;
    private final String publication;
    private final String snapshotPage;

    /** @param snapshotPage the page with the steps for a new snapshot */
    PublicationHealth(Connection connection, Map<String, String> options, String snapshotPage) {
        this.snapshotPage = snapshotPage;
        this.connection = connection;
        this.options = options;
        this.publication = options.getOrDefault("publication.name", "dbz_publication");
    }

    /** Returns empty if each pattern of {@code table.include.list} matches a table of the publication. */
    Optional<Health> check() throws SQLException {
        if (!"pgoutput".equals(options.get("plugin.name"))) {
            return Optional.empty();
        }
        String[] listed = RawOptions.list(options, "table.include.list").toArray(String[]::new);
        List<String> patterns = Sql.texts(connection, UNPUBLISHED, listed, publication);
        if (patterns.isEmpty()) {
            return Optional.empty();
        }
        List<Table> tables = Sql.query(
                connection,
                TABLES,
                row -> new Table(row.getString(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4)),
                publication,
                patterns.toArray(String[]::new));
        if (tables.isEmpty()) {
            return Optional.of(Health.stuck(
                    String.join(", ", patterns) + " matches no table that can be in publication " + publication,
                    "correct table.include.list, or create the table"));
        }
        boolean exists = has("SELECT 1 FROM pg_publication WHERE pubname = ?", publication);
        return Optional.of(exists ? incomplete(tables) : absent(tables));
    }

    private Health incomplete(List<Table> tables) throws SQLException {
        String alter = "ALTER PUBLICATION " + quotedName();
        String viaRoot = alter + " SET " + VIA_ROOT;
        String snapshot = ". The changes that were missed need a new snapshot; see " + snapshotPage;
        if (tables.stream().anyMatch(table -> table.needsRoot() && table.isAdded())) {
            return Health.stuck(
                    "publication " + publication + " sends the changes of a partitioned table under the names of its"
                            + " partitions, which table.include.list doesn't match",
                    "run " + viaRoot + snapshot);
        }
        String names = names(tables, table -> true);
        String sql = (needRoot(tables) ? viaRoot + "; " : "") + alter + " ADD TABLE " + names;
        // The manual's steps for replacing Debezium take the outbox out of the publication on purpose.
        return Health.stuck(
                names + " is not in publication " + publication,
                "unless you are replacing this connector, " + adviceToRun(sql, tables) + snapshot);
    }

    /** Before PostgreSQL 18, a slot fails forever at a change that was made while its publication didn't exist. */
    private Health absent(List<Table> tables) throws SQLException {
        String sql = "CREATE PUBLICATION " + quotedName() + " FOR TABLE " + names(tables, table -> true)
                + (needRoot(tables) ? " WITH " + VIA_ROOT : "");
        String fix = "correct publication.name, or " + adviceToRun(sql, tables);
        String slot = new DebeziumOptions(options).slot();
        if (has("SELECT 1 FROM pg_replication_slots WHERE slot_name = ?", slot)) {
            fix += ". The slot can't send changes that are older than its publication, so then stop the connector,"
                    + " run SELECT pg_drop_replication_slot('" + slot + "'), which loses the slot's unsent changes,"
                    + " and follow " + snapshotPage;
        }
        return Health.stuck("publication " + publication + " doesn't exist", fix);
    }

    private static String adviceToRun(String sql, List<Table> tables) {
        String withoutKey = names(tables, table -> !table.hasReplicaIdentity());
        if (withoutKey.isEmpty()) {
            return "run " + sql;
        }
        return "give " + withoutKey + " a primary key or a replica identity, because PostgreSQL would reject its"
                + " updates and deletes (see docs/guides/change-data-capture.md#prepare-the-source), and run " + sql;
    }

    private static boolean needRoot(List<Table> tables) {
        return tables.stream().anyMatch(Table::needsRoot);
    }

    private static String names(List<Table> tables, Predicate<Table> chosen) {
        return tables.stream().filter(chosen).map(Table::name).collect(Collectors.joining(", "));
    }

    private String quotedName() throws SQLException {
        return Sql.text(connection, "SELECT quote_ident(?)", publication).orElseThrow();
    }

    private boolean has(String query, String name) throws SQLException {
        return Sql.text(connection, query, name).isPresent();
    }
}
