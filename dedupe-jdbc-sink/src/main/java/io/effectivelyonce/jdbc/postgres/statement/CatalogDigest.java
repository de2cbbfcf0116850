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
 * Domains, functions and the role's exemption from row security can change without such a lock, but a change that a
 * write has seen is committed, and so the comparison sees it too.
 *
 * <p>If the sink runs the user's statements, a difference leads to a new connection, because a session keeps its
 * prepared statements and compiled triggers. In table mode, where the sink builds the statements itself, it reads the
 * table again, and reconnects only if a column has another type.
 *
 * @param digests for the SQL name of each table, a digest of the <em>xmins</em> of its catalog rows, which are the IDs
 *     of the transactions that wrote those rows
 * @param functions the names of the functions whose definitions are part of each digest
 */
public record CatalogDigest(Map<String, String> digests, List<String> functions) {
    /**
     * Selects the family of the table {@code root_oid}: the table, its partitions, the tables that inherit from it, and
     * those into which a foreign key cascades. Unlike pg_partition_tree, it locks none of them.
     */
    private static final String FAMILY = """
            WITH RECURSIVE family (member) AS (
                SELECT root_oid::oid UNION SELECT further FROM family, unnest(ARRAY(
                    SELECT inhrelid FROM pg_inherits WHERE inhparent = member
                    UNION ALL SELECT tgconstrrelid FROM pg_trigger WHERE tgrelid = member
                        AND tgfoid::regproc::text ~ 'RI_FKey_(cascade|setnull|setdefault)_')) AS further)
            SELECT member FROM family""";

    /** Tests {@code member_oid}, which here and below is one table of the {@link #FAMILY}. */
    private static final String IS_ROOT_OR_NO_PARTITION =
            "(member_oid = root_oid OR (SELECT NOT relispartition FROM pg_class WHERE oid = member_oid))";

    /**
     * Selects the xmins of the types of a member's columns, with their base types, element types and checks. Built-in
     * types have an OID below 16384, and a column of such a type is left out.
     */
    private static final String TYPE_XMINS = """
            WITH RECURSIVE types (type) AS (
                SELECT atttypid FROM pg_attribute WHERE attrelid = member_oid AND atttypid >= 16384 AND %s
                UNION SELECT (SELECT coalesce(nullif(typbasetype, 0), nullif(typelem, 0)) FROM pg_type WHERE oid = type) FROM types)
            SELECT unnest(ARRAY(SELECT xmin FROM pg_type WHERE oid = type
                                UNION ALL SELECT xmin FROM pg_constraint WHERE contypid = type)) FROM types""".formatted(IS_ROOT_OR_NO_PARTITION);

    /**
     * Selects the xmins of all catalog rows that describe a member. Another table's foreign key appears as a trigger.
     */
    private static final String MEMBER_XMINS = unionAll(
            "SELECT xmin FROM pg_class WHERE oid = member_oid",
            "SELECT xmin FROM pg_attribute WHERE member_oid = root_oid AND attrelid = member_oid AND attnum > 0",
            "SELECT xmin FROM pg_attrdef WHERE adrelid = member_oid AND " + IS_ROOT_OR_NO_PARTITION,
            "SELECT xmin FROM pg_rewrite WHERE ev_class = member_oid",
            "SELECT xmin FROM pg_constraint WHERE conrelid = member_oid",
            "SELECT xmin FROM pg_index WHERE indrelid = member_oid",
            "SELECT xmin FROM pg_trigger WHERE tgrelid = member_oid",
            "SELECT (SELECT xmin FROM pg_proc WHERE oid = tgfoid) FROM pg_trigger WHERE tgrelid = member_oid AND NOT tgisinternal",
            "(" + TYPE_XMINS + ")",
            "SELECT xmin FROM pg_publication_rel WHERE prrelid = member_oid");

    /** Selects the pairs of an OID and an xmin that are hashed for the table {@code root_oid}. */
    private static final String ENTRIES = unionAll(
            "SELECT member_oid AS object_oid, unnest(ARRAY( " + MEMBER_XMINS + ")) AS transaction_id"
                    + " FROM unnest(ARRAY(" + FAMILY + ")) AS member_oid",
            // All publications count, and so do the schemas that they cover.
            "SELECT oid, xmin FROM pg_publication",
            "SELECT objid, xmin FROM pg_depend WHERE classid = to_regclass('pg_catalog.pg_publication_namespace')",
            // These two conditions have no xmin, so each adds a constant entry while it holds.
            "(SELECT 0, '0'::xid " + RowOrder.SLOTS_OF_ALL_TABLES + " LIMIT 1)",
            "SELECT 1, '0'::xid WHERE row_security_active(root_oid)",
            // These are the user's functions that are named like a built-in clock, and the given functions.
            "SELECT oid, xmin " + TimestampTrigger.FROM_FUNCTIONS_WITH_SAME_NAME,
            "SELECT oid, xmin FROM pg_proc WHERE proname = ANY ((SELECT ?::text[])::name[])");

    /**
     * Selects each table's name and digest, which is the count and the summed hashes of its {@link #ENTRIES}. The
     * parameters are the names of the functions and those of the tables, each in a subquery so that the server keeps
     * one plan.
     *
     * <p>The LIMIT removes no row, but makes the planner expect one table instead of ten. Otherwise the server would
     * compile the query whenever it runs outside of the sink's transactions, which takes far longer than running it.
     */
    private static final String DIGESTS = """
            SELECT name, (SELECT concat(count(*), ' ', sum(hashtextextended(concat(object_oid, ' ', transaction_id), 0)))
                FROM ( %s) AS entries)
            FROM unnest((SELECT ?::text[])) AS name, to_regclass(name) AS root_oid LIMIT (SELECT NULL::bigint)""".formatted(ENTRIES);

    /**
     * SQL has no conditional COMMIT, so this query makes a cast fail for an altered table, and the server then skips
     * the COMMIT. Its third parameter has each table's name and expected digest, with a space between them.
     */
    private static final String CHECK_AND_COMMIT =
            "SELECT ('table ' || name || ' was altered, so the sink repeats its transaction')::int FROM (" + DIGESTS
                    + ") AS now (name, digest) WHERE name || ' ' || digest <> ALL ((SELECT ?::text[])::text[]); COMMIT";

    private static String unionAll(String... queries) {
        return String.join("\nUNION ALL ", queries);
    }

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
