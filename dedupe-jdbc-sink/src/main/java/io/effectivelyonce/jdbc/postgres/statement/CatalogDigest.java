package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.postgres.trigger.TimestampTrigger;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Detects migrations by a digest of the catalog rows of some tables and functions. The digest is read before the
 * tables' definitions are read, and compared after a transaction has written to the tables. The transaction's locks
 * then block migrations until it ends, so an equal digest proves that the definitions were valid for its writes.
 *
 * <p>With statements, a difference leads to a new connection, because a session keeps its prepared statements and
 * compiled triggers. Table mode reads the table again, and reconnects only if a column has another type.
 *
 * @param digests for the SQL name of each table, a digest of the ids of the transactions that wrote the table's catalog
 *     rows
 * @param functions the names of the functions whose definitions are part of each digest
 */
public record CatalogDigest(Map<String, String> digests, List<String> functions) {
    /**
     * Computes the digests without locking the tables, which pg_partition_tree would do. A foreign key of another table
     * appears as a trigger, and if that key cascades, the other table is included. The array parameters are wrapped in
     * subqueries, so that the server keeps one plan. Domains, functions and the role's exemption from row security can
     * change without a lock on the table, but a change that a write has seen is committed, and so the later comparison
     * sees it too.
     *
     * <p>The LIMIT removes no row, but makes the planner expect one table instead of ten. Otherwise the server would
     * compile the query whenever it runs outside of the sink's transactions, which takes far longer than running it.
     */
    private static final String DIGESTS =
            """
            SELECT name, (SELECT concat(count(*), ' ', sum(hashtextextended(concat(id, ' ', written), 0))) FROM (
                SELECT id, unnest(ARRAY(
                    SELECT xmin FROM pg_class WHERE oid = id
                    UNION ALL SELECT xmin FROM pg_attribute WHERE id = named AND attrelid = id AND attnum > 0
                    UNION ALL SELECT xmin FROM pg_attrdef WHERE adrelid = id
                        AND (id = named OR (SELECT NOT relispartition FROM pg_class WHERE oid = id))
                    UNION ALL SELECT xmin FROM pg_rewrite WHERE ev_class = id
                    UNION ALL SELECT xmin FROM pg_constraint WHERE conrelid = id
                    UNION ALL SELECT xmin FROM pg_index WHERE indrelid = id
                    UNION ALL SELECT xmin FROM pg_trigger WHERE tgrelid = id
                    UNION ALL SELECT (SELECT xmin FROM pg_proc WHERE oid = tgfoid) FROM pg_trigger WHERE tgrelid = id AND NOT tgisinternal
                    UNION ALL (WITH RECURSIVE types (type) AS (
                            SELECT atttypid FROM pg_attribute WHERE attrelid = id AND atttypid >= 16384
                                AND (id = named OR (SELECT NOT relispartition FROM pg_class WHERE oid = id))
                            UNION SELECT (SELECT coalesce(nullif(typbasetype, 0), nullif(typelem, 0))
                                FROM pg_type WHERE oid = type) FROM types)
                        SELECT unnest(ARRAY(SELECT xmin FROM pg_type WHERE oid = type
                                            UNION ALL SELECT xmin FROM pg_constraint WHERE contypid = type)) FROM types)
                    UNION ALL SELECT xmin FROM pg_publication_rel WHERE prrelid = id)) AS written
                FROM unnest(ARRAY(WITH RECURSIVE family (member) AS (
                        SELECT named::oid UNION SELECT further FROM family, unnest(ARRAY(
                            SELECT inhrelid FROM pg_inherits WHERE inhparent = member
                            UNION ALL SELECT tgconstrrelid FROM pg_trigger WHERE tgrelid = member
                                AND tgfoid::regproc::text ~ 'RI_FKey_(cascade|setnull|setdefault)_')) AS further)
                    SELECT member FROM family)) AS id
                UNION ALL SELECT oid, xmin FROM pg_publication
                UNION ALL SELECT objid, xmin FROM pg_depend WHERE classid = to_regclass('pg_catalog.pg_publication_namespace')
                UNION ALL (SELECT 0, '0'::xid %s LIMIT 1)
                UNION ALL SELECT 1, '0'::xid WHERE row_security_active(named)
                UNION ALL SELECT oid, xmin %s
                UNION ALL SELECT oid, xmin FROM pg_proc WHERE proname = ANY ((SELECT ?::text[])::name[])) AS entries)
            FROM unnest((SELECT ?::text[])) AS name, to_regclass(name) AS named LIMIT (SELECT NULL::bigint)\
            """.formatted(RowOrder.SLOTS_OF_ALL_TABLES, TimestampTrigger.FROM_FUNCTIONS_WITH_SAME_NAME);

    /**
     * SQL has no conditional COMMIT, so this query makes a cast fail for an altered table, and the server then skips
     * the COMMIT.
     */
    private static final String CHECK_AND_COMMIT =
            "SELECT ('table ' || name || ' was altered, so the sink repeats its transaction')::int FROM (" + DIGESTS
                    + ") AS now (name, digest) WHERE name || ' ' || digest <> ALL ((SELECT ?::text[])::text[]); COMMIT";

    /** Reads the current version of these tables and functions. */
    public static CatalogDigest read(Connection connection, Set<String> tables, List<String> functions)
            throws SQLException {
        return new CatalogDigest(digests(connection, DIGESTS, tables, functions), functions);
    }

    static Map<String, String> digests(Connection connection, String query, Set<String> tables, List<String> functions)
            throws SQLException {
        Map<String, String> digests = new HashMap<>();
        if (!tables.isEmpty()) {
            Sql.forEach(
                    connection,
                    query,
                    row -> digests.put(row.getString(1), row.getString(2)),
                    Catalog.array(connection, functions),
                    Catalog.array(connection, tables));
        }
        return digests;
    }

    /** Returns whether nothing has been altered since this version was read. */
    public boolean isCurrent(Connection connection) throws SQLException {
        return equals(read(connection, digests.keySet(), functions));
    }

    /**
     * Returns a statement that commits the transaction, or fails if this version is outdated. Doing both in one message
     * saves each transaction a round trip.
     */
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
