package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads from the catalog what a {@link TableWrite} can run in its table, and in the tables that it reaches through
 * partitions, inheritance and cascades. Whatever can run, and is not one of the known harmless forms, is an obstacle.
 * {@link CatalogVersion} has to cover everything that this class reads. The operator for overlapping arrays is written
 * with its schema, because the extension intarray would make it ambiguous.
 */
public final class ReachedTables {

    /** This condition is true for a trigger that fires in this session. */
    private static final String FIRES =
            "tgenabled::text IN ('A', CASE current_setting('session_replication_role') WHEN 'replica' THEN 'R' ELSE 'O' END)";

    /** This condition is true for the internal trigger by which a foreign key changes rows of {@code tgconstrrelid}. */
    static final String CASCADES = "tgfoid::regproc::text ~ 'RI_FKey_(cascade|setnull|setdefault)_'";

    /**
     * Selects the numbers of the columns of table {@code id} that an update may change. A cascade is assumed to change
     * any column. The number 0 stands for an expression in a partition key.
     */
    private static final String CHANGED = """
            (0::int2 || ARRAY(SELECT attnum FROM pg_attribute
                              WHERE attrelid = id AND (cascaded OR attname = ANY (changed) OR attgenerated <> '')))""";

    /**
     * Defines {@code operations} as each table with each operation that can happen to it. Operations are numbered like
     * the bits of {@code tgtype}: 4 is an insert, 8 a delete and 16 an update. An update of a partition key also
     * deletes and inserts, because it can move a row to another partition.
     */
    private static final String OPERATIONS = """
            WITH RECURSIVE given AS MATERIALIZED (
                SELECT to_regclass(?)::oid AS named, ?::int AS wanted, ?::text[]::name[] AS changed, ?::text[]::name[] AS supplied),
            operations (id, operation, cascaded) AS (
                SELECT named, operation, false FROM given, unnest(ARRAY[4, 8, 16]) AS operation WHERE wanted & operation <> 0
                UNION SELECT further.* FROM given, operations, LATERAL (
                    SELECT inhrelid, operation, cascaded FROM pg_inherits WHERE inhparent = id
                    UNION ALL SELECT id, unnest(ARRAY[4, 8]), cascaded FROM pg_partitioned_table
                        WHERE partrelid = id AND operation = 16 AND partattrs::int2[] OPERATOR(pg_catalog.&&) %1$s
                    UNION ALL SELECT tgconstrrelid, CASE WHEN operation = 8 AND confdeltype = 'c' THEN 8 ELSE 16 END, true
                        FROM pg_trigger JOIN pg_constraint k ON k.oid = tgconstraint
                        WHERE tgrelid = id AND tgtype & operation <> 0 AND %2$s AND %3$s
                            AND (operation = 8 OR confkey OPERATOR(pg_catalog.&&) %1$s)) AS further)
            """.formatted(CHANGED, FIRES, CASCADES);

    /**
     * Defines {@code types} as the type of each column with its base and element types, {@code defaults} as the
     * defaults that can be used, also by ON DELETE SET DEFAULT, and {@code trees} as all parsed expressions that can
     * run. A parsed expression names each function, operator and type by its OID.
     */
    private static final String EXPRESSIONS = OPERATIONS + """
            , reached AS (SELECT id, bool_and(cascaded) AS cascaded, bool_or(cascaded AND operation = 16) AS reset
                FROM operations GROUP BY id),
            columns AS (SELECT reached.*, attnum, attname, atttypid, attgenerated
                FROM reached JOIN pg_attribute ON attrelid = id AND attnum > 0 AND NOT attisdropped),
            types (declared, type) AS (
                SELECT atttypid, atttypid FROM columns
                UNION SELECT declared, (SELECT coalesce(nullif(typbasetype, 0), typelem) FROM pg_type WHERE oid = type)
                    FROM types WHERE type <> 0),
            defaults AS (
                SELECT id, attname, attgenerated, coalesce(adbin, (SELECT typdefaultbin FROM pg_type WHERE oid = atttypid))::text AS tree
                FROM given, columns LEFT JOIN pg_attrdef ON adrelid = id AND adnum = attnum
                WHERE attgenerated <> '' OR id = named AND attname <> ALL (supplied) OR reset AND EXISTS (
                    SELECT FROM pg_constraint WHERE conrelid = id AND attnum = ANY (conkey) AND 'd' IN (confdeltype, confupdtype))),
            trees (place, tree, stored) AS (
                SELECT concat(CASE attgenerated WHEN '' THEN 'the default of' ELSE 'generated' END, ' column ', attname, ' of ', id::regclass),
                    tree, attgenerated = '' FROM defaults
                UNION ALL SELECT concat('check ', conname, ' of ', id::regclass), conbin::text, false
                    FROM reached JOIN pg_constraint ON conrelid = id
                UNION ALL SELECT concat('check ', conname, ' of domain ', type::regtype), conbin::text, false
                    FROM types JOIN pg_constraint ON contypid = type WHERE type <> 0
                UNION ALL SELECT concat('index ', indexrelid::regclass, ' of ', id::regclass), concat(indexprs, indpred), false
                    FROM reached JOIN pg_index ON indrelid = id
                UNION ALL SELECT concat('the partition key of ', id::regclass), partexprs::text, false
                    FROM reached JOIN pg_partitioned_table ON partrelid IN (SELECT pg_partition_ancestors(id)))
            """;

    /**
     * This SQL builds a regular expression that finds the transaction's time in a parsed expression. A cast from text
     * to a time, a range or an array counts too, because the text may be 'now'.
     */
    private static final String TIME_IN_TREE =
            "concat('[{]SQLVALUEFUNCTION :op [0-8] |:funcid (', 'pg_catalog.now'::regproc::oid, '|',"
                    + " 'pg_catalog.transaction_timestamp'::regproc::oid, ') |:resulttype (',"
                    + " (SELECT string_agg(oid::text, '|') FROM pg_type WHERE oid < 16384 AND typcategory IN ('D', 'R', 'A')),"
                    + " ') :resultcollid [0-9]+ :coerceformat ')";

    /**
     * Selects each {@link Obstacle} other than triggers. The server applies only the policies of the table that a
     * statement names, and none to a cascade.
     */
    private static final String OBSTACLES = EXPRESSIONS
            + """
            SELECT concat(id::regclass, CASE WHEN relkind IN ('r', 'p') THEN ' has a rule' ELSE ' is a view or a foreign table' END), true
                FROM reached JOIN pg_class ON oid = id
                WHERE relkind NOT IN ('r', 'p') OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = id)
            UNION ALL SELECT concat(named::regclass, ' has row security that applies to the sink''s role'), true
                FROM given WHERE row_security_active(named)
            UNION ALL SELECT concat('column ', attname, ' of ', id::regclass, ' has a composite type or a user-defined range'), true
                FROM columns JOIN types ON declared = atttypid JOIN pg_type ON oid = type
                WHERE typtype NOT IN ('b', 'd', 'e') AND type >= 16384
            UNION ALL SELECT concat(place, ' calls function ', proname), NOT (p.oid < 16384 AND proname = ANY ('{%s}'))
                FROM trees, regexp_matches(tree, ':(?:op)?funcid ([0-9]+)', 'g') AS call, pg_proc p
                WHERE p.oid = call[1]::oid AND NOT %s
                    AND NOT (stored AND p.oid < 16384 AND proname IN ('now', 'transaction_timestamp', 'nextval'))
            UNION ALL SELECT concat(place, ' uses domain ', t.oid::regtype, ', which no column has'), true
                FROM trees, regexp_matches(tree, ':resulttype ([0-9]+)', 'g') AS result, pg_type own, pg_type t
                WHERE own.oid = result[1]::oid AND t.oid IN (own.oid, own.typelem) AND t.typtype = 'd'
                    AND t.oid NOT IN (SELECT type FROM types)
            UNION ALL SELECT place || ' uses a comparison of rows', true FROM trees WHERE tree ~ '[{]ROWCOMPARE'
            UNION ALL SELECT place || ' uses the time of the transaction', false FROM trees WHERE NOT stored AND tree ~ %s
            UNION ALL SELECT 'the table is not in the catalog', true FROM given WHERE named IS NULL""".formatted(
                    String.join(",", CalledFunctions.SAME_IN_TRANSACTION), CalledFunctions.HARMLESS, TIME_IN_TREE);

    /** Selects the triggers that can fire. The lowest two bits of {@code tgtype} mean FOR EACH ROW and BEFORE. */
    private static final String TRIGGERS =
            OPERATIONS + """
            SELECT concat(id::regclass, ' has trigger ', tgname), tgtype & 3 = 3 AND tgqual IS NULL AND operation <> 8,
                CASE WHEN lanname = 'plpgsql' THEN prosrc ELSE '' END,
                CASE WHEN lanname = 'c' AND prosrc = 'moddatetime' AND probin ~ '(^|/)moddatetime$' AND tgnargs = 1 AND operation = 16
                    THEN convert_from(btrim(tgargs, decode('00', 'hex')), getdatabaseencoding()) END,
                ARRAY(SELECT proname::text %s),
                ARRAY(SELECT attname::text FROM pg_attribute JOIN pg_type t ON t.oid = atttypid WHERE attrelid = id AND typcategory = 'D'),
                id
            FROM given, operations JOIN pg_trigger ON tgrelid = id JOIN pg_proc p ON p.oid = tgfoid JOIN pg_language l ON l.oid = prolang
            WHERE NOT tgisinternal AND tgtype & operation <> 0 AND %s
                AND (operation <> 16 OR cardinality(tgattr::int2[]) = 0 OR tgattr::int2[] OPERATOR(pg_catalog.&&) %s)
            ORDER BY id, tgname""".formatted(TimestampTrigger.FROM_FUNCTIONS_WITH_SAME_NAME, FIRES, CHANGED);

    /** Selects each {@link Column}. A partition may number its columns differently from the tables above it. */
    private static final String COLUMNS = EXPRESSIONS + """
            SELECT id, attname, cascaded, attgenerated <> '',
                (id, attname) IN (SELECT id, attname FROM defaults WHERE tree ~ %s),
                EXISTS (SELECT FROM pg_constraint WHERE conrelid = id AND contype IN ('c', 'f') AND conkey OPERATOR(pg_catalog.&&) ARRAY[attnum, 0::int2])
                    OR EXISTS (SELECT FROM pg_attrdef WHERE adrelid = id AND adbin::text ~ mention)
                    OR atttypid IN (SELECT declared FROM types JOIN pg_constraint ON contypid = type WHERE type <> 0 AND contype = 'c'),
                EXISTS (SELECT FROM pg_index WHERE indrelid = id AND (indisunique OR indisexclusion)
                    AND (attnum = ANY (indkey) OR concat(indexprs, indpred) ~ mention)),
                attname IN (SELECT a.attname FROM reached r, pg_partition_ancestors(r.id), pg_partitioned_table, pg_attribute a
                    WHERE partrelid = relid AND attrelid = relid
                        AND (a.attnum = ANY (partattrs) OR partexprs::text ~ concat(':varattno (0|', a.attnum, ') '))),
                (id, attnum) IN (SELECT confrelid, unnest(confkey) FROM pg_constraint WHERE contype = 'f'),
                ARRAY(SELECT type::text FROM types WHERE declared = atttypid)
            FROM columns, concat(':varattno (0|', attnum, ') ') AS mention ORDER BY attname, id""".formatted(TIME_IN_TREE);

    /**
     * @param reason a clause for the log
     * @param seesRows false if the obstacle depends only on the transaction, so that it can't notice whether the rows
     *     of one transaction are written by one statement or by several
     */
    private record Obstacle(String reason, boolean seesRows) {}

    /**
     * @param table the OID of the column's table
     * @param cascaded whether the write reaches that table only through a foreign key
     * @param timeByDefault whether the write may use a default that gives the column the time of the transaction
     * @param checked whether a check, a foreign key or a generated column reads the column
     * @param keyed whether a unique or exclusion constraint reads the column
     * @param partitions whether the column decides the partition, and therefore has to be part of each key
     * @param referenced whether a foreign key refers to the column
     * @param types the OIDs of the column's type, and of its base and element types
     */
    record Column(
            long table,
            String name,
            boolean cascaded,
            boolean generated,
            boolean timeByDefault,
            boolean checked,
            boolean keyed,
            boolean partitions,
            boolean referenced,
            List<String> types) {}

    /** @param timestamp empty if the trigger may do more than store the time */
    private record Trigger(long table, String description, Optional<TimestampTrigger> timestamp) {}

    private final TableWrite write;
    private final List<Obstacle> obstacles;
    private final List<Column> columns;
    private final Set<String> timedByTrigger = new HashSet<>();
    private boolean triggerReadsClock;

    /** Reads the catalog. Which triggers fire depends on the connection's {@code session_replication_role}. */
    public ReachedTables(Connection connection, TableWrite write) throws SQLException {
        this.write = write;
        this.obstacles =
                new ArrayList<>(query(connection, OBSTACLES, row -> new Obstacle(row.getString(1), row.getBoolean(2))));
        this.columns = query(connection, COLUMNS, ReachedTables::column);
        query(connection, TRIGGERS, ReachedTables::trigger).forEach(this::add);
    }

    private <T> List<T> query(Connection connection, String sql, Sql.RowReader<T> reader) throws SQLException {
        return Catalog.uncompiled(
                connection,
                sql,
                reader,
                write.table(),
                (write.inserts() ? 4 : 0) | (write.deletes() ? 8 : 0) | (write.updates() ? 16 : 0),
                Catalog.array(connection, write.changed()),
                write.supplied().isPresent()
                        ? Catalog.array(connection, write.supplied().get())
                        : null);
    }

    private static Column column(ResultSet row) throws SQLException {
        return new Column(
                row.getLong(1),
                row.getString(2),
                row.getBoolean(3),
                row.getBoolean(4),
                row.getBoolean(5),
                row.getBoolean(6),
                row.getBoolean(7),
                row.getBoolean(8),
                row.getBoolean(9),
                Catalog.texts(row, 10));
    }

    private static Trigger trigger(ResultSet row) throws SQLException {
        boolean beforeEachRow = row.getBoolean(2);
        String moddatetimeColumn = row.getString(4);
        Optional<TimestampTrigger> timestamp = moddatetimeColumn == null
                ? TimestampTrigger.match(row.getString(3), Catalog.texts(row, 5))
                : Optional.of(new TimestampTrigger(Set.of(moddatetimeColumn), false));
        // The assignment to a column of another type could fail, or call a user's cast.
        List<String> timeColumns = Catalog.texts(row, 6);
        return new Trigger(
                row.getLong(7),
                row.getString(1),
                timestamp.filter(found -> beforeEachRow && timeColumns.containsAll(found.columns())));
    }

    private void add(Trigger trigger) {
        if (trigger.timestamp().isEmpty()) {
            obstacles.add(new Obstacle(trigger.description(), true));
            return;
        }
        TimestampTrigger timestamp = trigger.timestamp().get();
        timedByTrigger.addAll(timestamp.columns());
        triggerReadsClock |= timestamp.readsClock();
        for (Column column : columns) {
            if (column.table() == trigger.table()
                    && timestamp.columns().contains(column.name())
                    && (column.checked() || column.keyed() || column.partitions())) {
                obstacles.add(new Obstacle(
                        trigger.description() + ", which stores the time in column " + column.name()
                                + ", and a key or a constraint looks at that column",
                        true));
            }
        }
    }

    /** Returns a clause that says why the tables are not plain, or empty if they are. */
    Optional<String> obstacle() {
        return obstacles.stream().map(Obstacle::reason).findFirst();
    }

    /** Returns a clause that says why even the rows of a shared transaction need a statement each, if they do. */
    public Optional<String> obstacleToCombining() {
        return obstacles.stream()
                .filter(Obstacle::seesRows)
                .map(Obstacle::reason)
                .findFirst();
    }

    /** Returns the columns of the table, of its partitions, and of the tables that inherit from it. */
    List<Column> columns() {
        return columns.stream().filter(column -> !column.cascaded()).toList();
    }

    /** Returns the OIDs of the types whose checks were examined. */
    List<String> types() {
        return columns.stream()
                .flatMap(column -> column.types().stream())
                .distinct()
                .toList();
    }

    /** Returns the names of the columns, in any of the tables, in which a trigger may store the time. */
    Set<String> timedByTrigger() {
        return timedByTrigger;
    }

    /** Returns whether a trigger may store {@code clock_timestamp()}, which reveals the order of the writes. */
    public boolean triggerReadsClock() {
        return triggerReadsClock;
    }

    /** Returns whether an update may change a column that a unique or exclusion constraint reads. */
    public boolean changesKey() {
        return columns().stream().anyMatch(column -> column.keyed() && changes(column));
    }

    /** Returns whether an update may change a column to which a foreign key refers. */
    public boolean changesReferencedKey() {
        return columns().stream().anyMatch(column -> column.referenced() && changes(column));
    }

    private boolean changes(Column column) {
        return write.updates() && (column.generated() || write.changed().contains(column.name()));
    }
}
