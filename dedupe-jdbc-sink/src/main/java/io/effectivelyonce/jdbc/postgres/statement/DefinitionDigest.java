package io.effectivelyonce.jdbc.postgres.statement;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of a {@link CatalogDigest} on which a single event depends: the definitions of the named tables and
 * functions. It stays the same while partitions are added or indexes are rebuilt, because such maintenance can change
 * the catalog faster than a session reads it, and would hold up every event.
 *
 * <p>Batches compare the whole {@link CatalogDigest}, so REINDEX CONCURRENTLY of a table with many partitions can still
 * nearly stop the sink, which catches up afterwards.
 */
public record DefinitionDigest(Map<String, String> digests, List<String> functions) {
    /**
     * Covers the columns, the unique keys, the triggers with those of foreign keys, a view's query, whether other
     * tables inherit, and the functions. A unique index counts only by its columns, because REINDEX CONCURRENTLY writes
     * its row again.
     */
    private static final String DIGESTS = """
            SELECT name, (SELECT concat(count(*), ' ', sum(hashtextextended(concat(object_oid, ' ', transaction_id), 0))) FROM (
                SELECT attrelid AS object_oid, xmin AS transaction_id FROM pg_attribute WHERE attrelid = table_oid AND attnum > 0
                UNION ALL SELECT DISTINCT hashtext(concat(indkey, indpred IS NULL))::oid, '0'::xid FROM pg_index
                    WHERE indrelid = table_oid AND indisunique AND indisvalid
                UNION ALL SELECT oid, xmin FROM pg_trigger WHERE tgrelid = table_oid
                UNION ALL SELECT oid, xmin FROM pg_rewrite WHERE ev_class = table_oid
                UNION ALL SELECT oid, '0'::xid FROM pg_class WHERE oid = table_oid AND relhassubclass
                UNION ALL SELECT oid, xmin FROM pg_proc WHERE proname = ANY ((SELECT ?::text[])::name[])) AS entries)
            FROM unnest((SELECT ?::text[])) AS name, to_regclass(name) AS table_oid""";

    /** Reads the current digest of these tables and functions. */
    public static DefinitionDigest read(Connection connection, Set<String> tables, List<String> functions)
            throws SQLException {
        return new DefinitionDigest(CatalogDigest.digests(connection, DIGESTS, tables, functions), functions);
    }

    boolean isCurrent(Connection connection) throws SQLException {
        return equals(read(connection, digests.keySet(), functions));
    }
}
