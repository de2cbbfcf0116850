package io.effectivelyonce.jdbc.postgres.statement;

/**
 * Provides SQL conditions that tell whether the order in which different rows are inserted into a table can matter, and whether one
 * statement for many rows has the same result as one statement for each row.
 */
public final class RowOrder {
    /**
     * This FROM clause provides the table as {@code c}, and as {@code family} the OIDs of the table, its partitions and the tables that
     * inherit from it.
     */
    public static final String FROM_TABLE = " FROM pg_class c CROSS JOIN LATERAL"
            + " (SELECT ARRAY(WITH RECURSIVE below (member) AS (SELECT c.oid UNION SELECT inhrelid FROM pg_inherits"
            + " JOIN below ON inhparent = member) SELECT member FROM below) AS family OFFSET 0) AS p";

    /**
     * Gives the reason why the order of rows may have an effect, as a sentence without its subject. It is null if the table and its
     * partitions are ordinary tables without enabled triggers, rules and row security. They must have no foreign key to each other, which
     * would be checked at the end of each statement. No default, check or domain may use a user-defined function or operator, which could
     * read other rows; the functions of some common extensions are known not to.
     */
    public static final String OBSTACLE = """
            CASE WHEN EXISTS (SELECT FROM pg_class m WHERE m.oid = ANY (family) AND m.relkind NOT IN ('r', 'p'))
                    THEN 'is a view or a foreign table'
                WHEN EXISTS (SELECT FROM pg_class m WHERE m.oid = ANY (family) AND (m.relrowsecurity OR m.relhasrules))
                    THEN 'has a rule or row security'
                WHEN EXISTS (SELECT FROM pg_trigger WHERE tgrelid = ANY (family) AND NOT tgisinternal AND tgenabled <> 'D')
                    THEN 'has a trigger'
                WHEN EXISTS (SELECT FROM pg_constraint WHERE conrelid = ANY (family) AND confrelid = ANY (family))
                    THEN 'has a foreign key to itself'
                WHEN EXISTS (SELECT FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
                             WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped
                                   AND typtype NOT IN ('b', 'e', 'r', 'm'))
                    THEN 'has a column of a domain or composite type'
                WHEN    EXISTS (SELECT FROM pg_depend d
                                WHERE refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass)
                                      AND NOT EXISTS (SELECT FROM pg_depend e JOIN pg_extension x ON x.oid = e.refobjid
                                                      WHERE e.classid = d.refclassid AND e.objid = d.refobjid
                                                            AND e.deptype = 'e' AND extname = ANY (
                                                                '{uuid-ossp,pgcrypto,citext,hstore,ltree}'))
                                      AND (classid = 'pg_constraint'::regclass
                                           AND objid IN (SELECT oid FROM pg_constraint WHERE conrelid = ANY (family))
                                           OR classid = 'pg_attrdef'::regclass
                                           AND objid IN (SELECT oid FROM pg_attrdef WHERE adrelid = ANY (family))))
                    THEN 'has a default or check that calls a user-defined function' END
            """;

    /** This condition is true if there is no {@link #OBSTACLE}. */
    public static final String IRRELEVANT = OBSTACLE + " IS NULL";

    /** This condition is true if the table has at most one unique key. With a second key, changes of different rows may conflict. */
    public static final String ONE_KEY = """
            NOT EXISTS (SELECT FROM pg_index WHERE indrelid = ANY (family) AND (indisunique OR indisexclusion)
                        GROUP BY indrelid HAVING count(*) > 1)
            """;

    /**
     * This condition is true if a unique index compares texts by another collation than its column does, so that only a write shows which
     * keys are equal.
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
     * This condition is true if logical decoding may read the table. Its consumers see each change, in the order in which the sink wrote
     * the changes.
     */
    public static final String DECODED = """
            (EXISTS (SELECT FROM pg_publication, pg_get_publication_tables(pubname::text) AS member
                     WHERE member.relid = ANY (family) OR member.relid IN (SELECT relid FROM pg_partition_ancestors(c.oid)))
             OR EXISTS (SELECT""" + SLOTS_OF_ALL_TABLES + "))";

    private RowOrder() {}
}
