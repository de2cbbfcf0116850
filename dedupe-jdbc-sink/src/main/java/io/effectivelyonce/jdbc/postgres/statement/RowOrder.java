package io.effectivelyonce.jdbc.postgres.statement;

/**
 * Provides SQL conditions that test whether the order in which different rows are inserted into a table can matter, and
 * whether one statement for many rows has the same result as one statement for each row.
 */
public final class RowOrder {
    /**
     * This FROM clause provides the table as {@code c}, and as {@code family} the OIDs of the table, its partitions and
     * the tables that inherit from it.
     */
    public static final String FROM_TABLE = " FROM pg_class c CROSS JOIN LATERAL"
            + " (SELECT ARRAY(WITH RECURSIVE below (member) AS (SELECT c.oid UNION SELECT inhrelid FROM pg_inherits"
            + " JOIN below ON inhparent = member) SELECT member FROM below) AS family OFFSET 0) AS p";

    /** This condition is true if the table has no exclusion constraint, and no unique key that is deferrable. */
    public static final String IMMEDIATE_KEYS =
            "NOT EXISTS (SELECT FROM pg_index WHERE indrelid = ANY (family) AND (indisexclusion OR NOT indimmediate))";

    /**
     * This condition is true if the table has at most one unique key. With a second key, changes of different rows may
     * conflict.
     */
    public static final String ONE_KEY = """
            NOT EXISTS (SELECT FROM pg_index WHERE indrelid = ANY (family) AND (indisunique OR indisexclusion)
                        GROUP BY indrelid HAVING count(*) > 1)
            """;

    /**
     * This condition is true if a unique index compares texts by another collation than its column does, so that only a
     * write shows which keys are equal.
     */
    public static final String OTHER_COLLATION = """
            EXISTS (SELECT FROM pg_index, unnest(indkey::int2[], indcollation::oid[]) AS part (number, rules), pg_attribute, pg_collation o
                    WHERE indrelid = ANY (family) AND indisunique AND attrelid = indrelid AND attnum = number
                        AND rules <> attcollation AND o.oid IN (rules, attcollation) AND NOT collisdeterministic)
            """;

    /** Selects the replication slots that need no publication, and so may read every table. */
    static final String SLOTS_OF_ALL_TABLES =
            " FROM pg_replication_slots WHERE database = current_database() AND plugin <> 'pgoutput'";

    /**
     * This condition is true if logical decoding may read the table. Its consumers see each change, in the order in
     * which the sink wrote the changes.
     */
    public static final String CAPTURED = """
            (EXISTS (SELECT FROM pg_publication, pg_get_publication_tables(pubname::text) AS member
                     WHERE member.relid = ANY (family) OR member.relid IN (SELECT relid FROM pg_partition_ancestors(c.oid)))
             OR EXISTS (SELECT""" + SLOTS_OF_ALL_TABLES + "))";

    private RowOrder() {}
}
