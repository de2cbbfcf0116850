package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Notices migrations. It is read before the definitions of tables are, and compared after a transaction has written to them. The
 * transaction's locks then keep migrations away until it ends, so an equal version proves that the definitions were true for its writes.
 *
 * @param digests by the name of each table in SQL; of the ids of the transactions that wrote its rows in the catalog
 * @param functions the names of functions whose definitions matter too
 */
public record CatalogVersion(Map<String, String> digests, List<String> functions) {
    /**
     * Takes no lock on the tables, unlike pg_partition_tree. A foreign key of another table shows as a trigger, and if it cascades, that table counts too. The arrays are in
     * subqueries, so that the server keeps one plan.
     */
    private static final String DIGESTS = """
            SELECT name, (SELECT concat(count(*), ' ', sum(hashtextextended(concat(id, ' ', written), 0))) FROM (
                SELECT id, unnest(ARRAY(
                    SELECT xmin FROM pg_class WHERE oid = id
                    UNION ALL SELECT xmin FROM pg_attribute WHERE id = named AND attrelid = id AND attnum > 0
                    UNION ALL SELECT xmin FROM pg_attrdef WHERE id = named AND adrelid = id
                    UNION ALL SELECT xmin FROM pg_constraint WHERE conrelid = id
                    UNION ALL SELECT xmin FROM pg_index WHERE indrelid = id
                    UNION ALL SELECT xmin FROM pg_trigger WHERE tgrelid = id
                    UNION ALL SELECT (SELECT xmin FROM pg_proc WHERE oid = tgfoid) FROM pg_trigger WHERE tgrelid = id AND NOT tgisinternal
                    UNION ALL SELECT xmin FROM pg_publication_rel WHERE prrelid = id)) AS written
                FROM unnest(ARRAY(WITH RECURSIVE family (member) AS (
                        SELECT named::oid UNION SELECT further FROM family, unnest(ARRAY(
                            SELECT inhrelid FROM pg_inherits WHERE inhparent = member
                            UNION ALL SELECT tgconstrrelid FROM pg_trigger WHERE tgrelid = member AND %s)) AS further)
                    SELECT member FROM family)) AS id
                UNION ALL SELECT oid, xmin FROM pg_publication
                UNION ALL SELECT objid, xmin FROM pg_depend WHERE classid = to_regclass('pg_catalog.pg_publication_namespace')
                UNION ALL (SELECT 0, '0'::xid %s LIMIT 1)
                UNION ALL SELECT oid, xmin FROM pg_proc WHERE proname = ANY ((SELECT ?::text[])::name[])) AS entries)
            FROM unnest((SELECT ?::text[])) AS name, to_regclass(name) AS named""".formatted(SharedTransactionProof.CASCADES, RowOrder.SLOTS_OF_ALL_TABLES);

    /** SQL has no conditional COMMIT, so a cast fails for an altered table, and the server skips the rest of the message. */
    private static final String CHECK_AND_COMMIT =
            "SELECT ('table ' || name || ' was altered, so the sink repeats its transaction')::int FROM (" + DIGESTS
                    + ") AS now (name, digest) WHERE name || ' ' || digest <> ALL ((SELECT ?::text[])::text[]); COMMIT";

    /** Reads the current version. */
    public static CatalogVersion read(Connection connection, Set<String> tables, List<String> functions)
            throws SQLException {
        Map<String, String> digests = new HashMap<>();
        if (!tables.isEmpty()) {
            Sql.forEach(
                    connection,
                    DIGESTS,
                    row -> digests.put(row.getString(1), row.getString(2)),
                    Catalog.array(connection, functions),
                    Catalog.array(connection, tables));
        }
        return new CatalogVersion(digests, functions);
    }

    /** Whether nothing has been altered since this version was read. */
    public boolean isCurrent(Connection connection) throws SQLException {
        return equals(read(connection, digests.keySet(), functions));
    }

    /** The message that commits, or fails if this version isn't current. It saves each transaction a round trip. */
    PreparedStatement commitIfCurrent(Connection connection) throws SQLException {
        List<String> expected = digests.entrySet().stream()
                .map(table -> table.getKey() + " " + table.getValue())
                .toList();
        PreparedStatement message = connection.prepareStatement(CHECK_AND_COMMIT);
        message.setFetchSize(ConnectionFactory.ALL_ROWS);
        Sql.bind(
                message,
                Catalog.array(connection, functions),
                Catalog.array(connection, digests.keySet()),
                Catalog.array(connection, expected));
        return message;
    }
}
