package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.sql.Expression;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Proves that events have the same result in a shared transaction as in separate transactions. They may run only plain statements on plain
 * tables, and call only functions that {@link CalledFunctions} lists as harmless. The transaction's time, such as {@code now()}, may be
 * stored in a column, but no statement or constraint may read that column.
 *
 * <p>Deferred constraints need no proof. A batch checks them after each statement, and if a check fails, the batch is split until the event
 * has a transaction of its own.
 */
public final class SharedTransactionProof {
    private static final Set<String> TRANSACTION_TIME = Set.of("now", "transaction_timestamp");
    private static final Set<String> TIME_KEYWORDS =
            Set.of("current_timestamp", "localtimestamp", "current_date", "current_time", "localtime");

    /** This condition is true for a trigger that fires in this session. */
    private static final String FIRES =
            "tgenabled::text IN ('A', CASE current_setting('session_replication_role') WHEN 'replica' THEN 'R' ELSE 'O' END)";

    /** This condition is true for the internal trigger by which a cascading foreign key changes the rows of {@code tgconstrrelid}. */
    static final String CASCADES = "tgfoid::regproc::text ~ 'RI_FKey_(cascade|setnull|setdefault)_'";

    /**
     * Selects the tables that a write reaches through partitions and cascades, and their parsed expressions, which name each function and
     * operator by its OID. The parameters are the table, whether rows are deleted, and the changed columns, which are null if any column
     * may change.
     */
    private static final String REACHED = """
            WITH RECURSIVE given AS (SELECT to_regclass(?)::oid AS named, ? AS deletes, ?::text[] AS changed),
            reached (id, cascaded) AS (
                SELECT named, false FROM given
                UNION SELECT further.* FROM given, reached, LATERAL (
                    SELECT inhrelid, cascaded FROM pg_inherits WHERE inhparent = id
                    UNION ALL SELECT tgconstrrelid, true FROM pg_trigger JOIN pg_constraint k ON k.oid = tgconstraint
                    WHERE tgrelid = id AND %s AND %s AND (deletes OR cascaded OR tgfoid::regproc::text ~ '_upd' AND EXISTS (
                        SELECT FROM pg_attribute WHERE attrelid = id AND attnum = ANY (confkey)
                            AND (changed IS NULL OR attname = ANY (changed) OR attgenerated <> '')))) AS further),
            trees (id, place, tree, stored) AS (
                SELECT id, CASE attgenerated WHEN '' THEN 'the default of column ' ELSE 'generated column ' END || attname, adbin::text,
                        attgenerated = ''
                    FROM reached JOIN pg_attrdef ON adrelid = id JOIN pg_attribute ON attrelid = id AND attnum = adnum
                UNION ALL SELECT id, 'check ' || conname, conbin::text, false FROM reached JOIN pg_constraint ON conrelid = id
                UNION ALL SELECT id, 'index ' || indexrelid::regclass, concat(indexprs, indpred), false
                    FROM reached JOIN pg_index ON indrelid = id
                UNION ALL SELECT id, 'the partition key', partexprs::text, false
                    FROM reached JOIN pg_partitioned_table ON partrelid IN (id, pg_partition_root(id)))
            """.formatted(FIRES, CASCADES);

    /**
     * This SQL builds a regular expression that finds the transaction's time in a parsed expression. A cast from text to a time, a range or
     * an array counts too, because the text may be 'now'.
     */
    private static final String TIME_IN_TREE =
            "concat('[{]SQLVALUEFUNCTION :op [0-8] |:funcid (', 'pg_catalog.now'::regproc::oid, '|',"
                    + " 'pg_catalog.transaction_timestamp'::regproc::oid, ') |:resulttype (',"
                    + " (SELECT string_agg(oid::text, '|') FROM pg_type WHERE oid < 16384 AND typcategory IN ('D', 'R', 'A')),"
                    + " ') :resultcollid [0-9]+ :coerceformat ')";

    /** Selects every reason why the reached tables are not plain, each as a clause for the log. */
    private static final String OBSTACLES = REACHED + """
            SELECT concat(id::regclass, ' ', CASE WHEN relkind NOT IN ('r', 'p') THEN 'is a view or a foreign table'
                    WHEN relrowsecurity THEN 'has row security' ELSE 'has a rule' END)
                FROM reached JOIN pg_class ON oid = id
                WHERE relkind NOT IN ('r', 'p') OR relrowsecurity OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = id)
            UNION ALL SELECT concat(id::regclass, ' has trigger ', tgname)
                FROM reached JOIN pg_trigger ON tgrelid = id WHERE NOT tgisinternal AND %s
            UNION ALL SELECT concat('column ', attname, ' of ', id::regclass, ' has a domain or a composite type')
                FROM reached JOIN pg_attribute ON attrelid = id AND attnum > 0 AND NOT attisdropped JOIN pg_type own ON own.oid = atttypid
                    JOIN pg_type t ON t.oid IN (own.oid, own.typelem)
                WHERE t.typtype NOT IN ('b', 'e') AND t.oid >= 16384
            UNION ALL SELECT concat(place, ' of ', id::regclass, ' calls function ', proname)
                FROM trees, regexp_matches(tree, ':(?:op)?funcid ([0-9]+)', 'g') AS call, pg_proc p
                WHERE p.oid = call[1]::oid AND NOT %s
                    AND NOT (stored AND p.oid < 16384 AND proname IN ('now', 'transaction_timestamp', 'nextval'))
            UNION ALL SELECT concat(place, ' of ', id::regclass, ' uses a domain, a comparison of rows or the time of the transaction')
                FROM trees WHERE tree ~ '[{](COERCETODOMAIN|ROWCOMPARE)' OR NOT stored AND tree ~ %s
            UNION ALL SELECT 'the table is not in the catalog' FROM given WHERE named IS NULL""".formatted(FIRES, CalledFunctions.HARMLESS, TIME_IN_TREE);

    private static final String COLUMNS = REACHED + """
            SELECT attname, bool_or(EXISTS (SELECT FROM pg_attrdef WHERE adrelid = id AND adnum = attnum AND adbin::text ~ %s)),
                bool_or(EXISTS (SELECT FROM pg_constraint WHERE conrelid = id AND contype IN ('c', 'f') AND conkey && ARRAY[attnum, 0::int2])
                    OR EXISTS (SELECT FROM pg_attrdef WHERE adrelid = id AND adbin::text ~ mention)),
                bool_or(EXISTS (SELECT FROM pg_index WHERE indrelid = id AND (indisunique OR indisexclusion)
                    AND (attnum = ANY (indkey) OR concat(indexprs, indpred) ~ mention))),
                bool_or(EXISTS (SELECT FROM pg_partitioned_table WHERE partrelid = id AND attnum = ANY (partattrs)))
            FROM reached JOIN pg_attribute ON attrelid = id AND attnum > 0 AND NOT attisdropped, concat(':varattno (0|', attnum, ') ') AS mention
            WHERE NOT cascaded GROUP BY attname ORDER BY attname""".formatted(TIME_IN_TREE);

    /**
     * @param timeByDefault whether the column's default uses the time of the transaction
     * @param checked whether a check, a foreign key or a generated column reads the column
     * @param keyed whether a unique or exclusion constraint reads the column
     * @param partitions whether the column decides the partition, and therefore has to be part of each key
     */
    private record Column(String name, boolean timeByDefault, boolean checked, boolean keyed, boolean partitions) {}

    private final Connection connection;

    /** Holds the names of the columns, in any table, that get the time of the transaction. */
    private final Set<String> times = new TreeSet<>();

    private final Set<String> lookedAt = new HashSet<>();

    private SharedTransactionProof(Connection connection) {
        this.connection = connection;
    }

    /** Returns a clause that says why the events of these statements may not share a transaction, or empty if they may. */
    static Optional<String> obstacle(Connection connection, List<StatementConfig> statements) throws SQLException {
        SharedTransactionProof proof = new SharedTransactionProof(connection);
        for (StatementConfig statement : statements) {
            try {
                proof.add(TableStatement.of(statement.sql()));
            } catch (NotCombinableException e) {
                return Optional.of("statement '" + statement + "' is not plain: " + e.getMessage());
            }
        }
        return proof.timeObstacle();
    }

    /**
     * Returns a clause that says why the events of a table in table mode may not share a transaction, or empty if they may. Unique keys
     * need no proof here: the records supply the key that identifies a row, and a conflict in another key splits the batch.
     */
    public static Optional<String> obstacle(Connection connection, TableName table, TableConfig config)
            throws SQLException {
        SharedTransactionProof proof = new SharedTransactionProof(connection);
        Array changed = config.keyed() ? null : Catalog.array(connection, List.of());
        try {
            for (Column column : proof.plainTable(table.sql(), config.deletes().isPresent(), changed)) {
                proof.note(column.name(), column.timeByDefault(), column.checked());
            }
        } catch (NotCombinableException e) {
            return Optional.of(e.getMessage());
        }
        return proof.timeObstacle();
    }

    private List<Column> plainTable(String table, boolean deletes, Array changed)
            throws SQLException, NotCombinableException {
        Optional<String> obstacle =
                Catalog.uncompiled(connection, OBSTACLES, row -> row.getString(1), table, deletes, changed).stream()
                        .findFirst();
        refuseIf(obstacle.isPresent(), obstacle.orElse(""));
        return Catalog.uncompiled(
                connection,
                COLUMNS,
                row -> new Column(
                        row.getString(1), row.getBoolean(2), row.getBoolean(3), row.getBoolean(4), row.getBoolean(5)),
                table,
                deletes,
                changed);
    }

    private void add(TableStatement statement) throws SQLException, NotCombinableException {
        List<Column> columns = plainTable(
                statement.table(),
                statement.deletes(),
                Catalog.array(connection, statement.assignments().keySet()));
        Set<String> columnNames = columns.stream().map(Column::name).collect(Collectors.toSet());
        CalledFunctions.refuseUnknown(
                connection, statement, columnNames, List.of("now", "transaction_timestamp", "nextval"));
        Set<String> read = new HashSet<>(statement.condition().names());
        refuseIf(usesTime(statement.condition()), "its condition uses the time of the transaction");
        Set<String> stamped = new HashSet<>();
        for (Map.Entry<String, Expression> value : values(statement)) {
            Expression expression = value.getValue();
            if (usesTime(expression)) {
                refuseIf(
                        !Collections.disjoint(expression.names(), columnNames),
                        "it combines the time of the transaction with a column");
                stamped.add(value.getKey());
            }
            if (!expression.isExcluded(value.getKey())) {
                read.addAll(expression.names());
            }
        }
        refuseIf(!Collections.disjoint(read, StatementFootprint.SYSTEM_COLUMNS), "it reads a system column");
        boolean readsRow = read.contains(statement.alias()) || read.contains("excluded");
        boolean handlesConflicts =
                statement.insert().filter(row -> !row.onConflict().isEmpty()).isPresent();
        for (Column column : columns) {
            boolean byDefault = read.contains("default")
                    || statement
                            .insert()
                            .filter(row -> !row.columns().contains(column.name()))
                            .isPresent();
            note(
                    column.name(),
                    stamped.contains(column.name()) || stamped.contains("") || (byDefault && column.timeByDefault()),
                    readsRow
                            || read.contains(column.name())
                            || column.checked()
                            || (column.keyed() && (handlesConflicts || !column.partitions())));
        }
    }

    /** Returns each value that the statement writes, with the name of its column. The name is empty if an INSERT lists no columns. */
    private static List<Map.Entry<String, Expression>> values(TableStatement statement) {
        List<Map.Entry<String, Expression>> values =
                new ArrayList<>(statement.assignments().entrySet());
        statement.insert().ifPresent(row -> {
            for (int i = 0; i < row.values().size(); i++) {
                values.add(Map.entry(
                        i < row.columns().size() ? row.columns().get(i) : "",
                        row.values().get(i)));
            }
        });
        return values;
    }

    private static boolean usesTime(Expression expression) {
        return !Collections.disjoint(expression.calls(), TRANSACTION_TIME)
                || !Collections.disjoint(expression.names(), TIME_KEYWORDS);
    }

    private void note(String column, boolean getsTime, boolean isLookedAt) {
        if (getsTime) {
            times.add(column);
        }
        if (isLookedAt) {
            lookedAt.add(column);
        }
    }

    private Optional<String> timeObstacle() {
        return times.stream()
                .filter(lookedAt::contains)
                .findFirst()
                .map(column -> "column " + column
                        + " gets the time of the transaction, and a statement or a constraint looks at it");
    }
}
