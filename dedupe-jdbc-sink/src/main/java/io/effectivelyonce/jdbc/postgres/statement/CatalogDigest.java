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
 * <p>If the sink runs the user's statements, a difference leads to a new connection, because a session keeps its
 * prepared statements and compiled triggers. In table mode, where the sink builds the statements itself, it reads the
 * table again, and reconnects only if a column has another type.
 *
 * @param digests for the SQL name of each table, a digest of the ids of the transactions that wrote the table's catalog
 *     rows
 * @param functions the names of the functions whose definitions are part of each digest
 */
public record CatalogDigest(Map<String, String> digests, List<String> functions) {
    /**
     * Selects the name and the digest of each table. The parameters are the names of the functions, and those of the
     * tables. A digest is the count and the summed hashes of entries, which are pairs of an object's OID and the id of
     * the transaction that wrote one of its catalog rows ({@code xmin}).
     *
     * <p>{@code root_oid} is the named table. {@code member_oid} is each table of its family: itself, its partitions,
     * the tables that inherit from it, and those into which a foreign key cascades. In the order of the query, the
     * entries are:
     *
     * <ol>
     *   <li>for each member, the table, the columns (only of the root), the defaults (not of other partitions), the
     *       rules, constraints, indexes and triggers, the triggers' functions, the columns' types with their base types
     *       and checks (built-in types have an OID below 16384, and are left out), and its publications. A foreign key
     *       of another table appears as a trigger.
     *   <li>all publications, and the schemas that they cover
     *   <li>a constant entry if a replication slot may read all tables, and another if row security is active
     *   <li>the user's functions that have the name of a built-in clock, and the given functions
     * </ol>
     *
     * <p>The query doesn't lock the tables, which pg_partition_tree would do. The array parameters are wrapped in
     * subqueries, so that the server keeps one plan. Domains, functions and the role's exemption from row security can
     * change without a lock on the table, but a change that a write has seen is committed, and so the later comparison
     * sees it too.
     *
     * <p>The last LIMIT removes no row, but makes the planner expect one table instead of ten. Otherwise the server
     * would compile the query whenever it runs outside of the sink's transactions, which takes far longer than running
     * it.
     */
    private static final String DIGESTS = """
            SELECT name, (SELECT concat(count(*), ' ', sum(hashtextextended(concat(object_oid, ' ', transaction_id), 0))) FROM (
                SELECT member_oid AS object_oid, unnest(ARRAY(
                    SELECT xmin FROM pg_class WHERE oid = member_oid
                    UNION ALL SELECT xmin FROM pg_attribute WHERE member_oid = root_oid AND attrelid = member_oid AND attnum > 0
                    UNION ALL SELECT xmin FROM pg_attrdef WHERE adrelid = member_oid
                        AND (member_oid = root_oid OR (SELECT NOT relispartition FROM pg_class WHERE oid = member_oid))
                    UNION ALL SELECT xmin FROM pg_rewrite WHERE ev_class = member_oid
                    UNION ALL SELECT xmin FROM pg_constraint WHERE conrelid = member_oid
                    UNION ALL SELECT xmin FROM pg_index WHERE indrelid = member_oid
                    UNION ALL SELECT xmin FROM pg_trigger WHERE tgrelid = member_oid
                    UNION ALL SELECT (SELECT xmin FROM pg_proc WHERE oid = tgfoid) FROM pg_trigger WHERE tgrelid = member_oid AND NOT tgisinternal
                    UNION ALL (WITH RECURSIVE types (type) AS (
                            SELECT atttypid FROM pg_attribute WHERE attrelid = member_oid AND atttypid >= 16384
                                AND (member_oid = root_oid OR (SELECT NOT relispartition FROM pg_class WHERE oid = member_oid))
                            UNION SELECT (SELECT coalesce(nullif(typbasetype, 0), nullif(typelem, 0))
                                FROM pg_type WHERE oid = type) FROM types)
                        SELECT unnest(ARRAY(SELECT xmin FROM pg_type WHERE oid = type
                                            UNION ALL SELECT xmin FROM pg_constraint WHERE contypid = type)) FROM types)
                    UNION ALL SELECT xmin FROM pg_publication_rel WHERE prrelid = member_oid)) AS transaction_id
                FROM unnest(ARRAY(WITH RECURSIVE family (member) AS (
                        SELECT root_oid::oid UNION SELECT further FROM family, unnest(ARRAY(
                            SELECT inhrelid FROM pg_inherits WHERE inhparent = member
                            UNION ALL SELECT tgconstrrelid FROM pg_trigger WHERE tgrelid = member
                                AND tgfoid::regproc::text ~ 'RI_FKey_(cascade|setnull|setdefault)_')) AS further)
                    SELECT member FROM family)) AS member_oid
                UNION ALL SELECT oid, xmin FROM pg_publication
                UNION ALL SELECT objid, xmin FROM pg_depend WHERE classid = to_regclass('pg_catalog.pg_publication_namespace')
                UNION ALL (SELECT 0, '0'::xid {from_slots_of_all_tables} LIMIT 1)
                UNION ALL SELECT 1, '0'::xid WHERE row_security_active(root_oid)
                UNION ALL SELECT oid, xmin {from_functions_named_like_clocks}
                UNION ALL SELECT oid, xmin FROM pg_proc WHERE proname = ANY ((SELECT ?::text[])::name[])) AS entries)
            FROM unnest((SELECT ?::text[])) AS name, to_regclass(name) AS root_oid LIMIT (SELECT NULL::bigint)\
            """.replace("{from_slots_of_all_tables}", RowOrder.SLOTS_OF_ALL_TABLES)
            .replace("{from_functions_named_like_clocks}", TimestampTrigger.FROM_FUNCTIONS_WITH_SAME_NAME);

    /**
     * SQL has no conditional COMMIT, so this query makes a cast fail for an altered table, and the server then skips
     * the COMMIT. Its third parameter has each table's name and expected digest, with a space between them.
     */
    private static final String CHECK_AND_COMMIT =
            "SELECT ('table ' || name || ' was altered, so the sink repeats its transaction')::int FROM (" + DIGESTS
                    + ") AS now (name, digest) WHERE name || ' ' || digest <> ALL ((SELECT ?::text[])::text[]); COMMIT";

    /** Reads the current digest of these tables and functions. */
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

    /** Returns whether nothing has been altered since this digest was read. */
    public boolean isCurrent(Connection connection) throws SQLException {
        return equals(read(connection, digests.keySet(), functions));
    }

    /**
     * Returns a statement that commits the transaction, or fails if this digest is outdated. Doing both in one message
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
