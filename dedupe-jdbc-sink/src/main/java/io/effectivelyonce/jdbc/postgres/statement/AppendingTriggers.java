package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.postgres.trigger.AppendingBody;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.sql.Expression;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Proves that triggers only append rows to other tables, and read no table. The server runs AFTER ROW triggers at the
 * end of a statement, in the order of its rows. So within one transaction, a statement for many rows appends the same
 * rows as a statement for each, provided that it has the rows in the order of their events.
 *
 * <p>A table to which a trigger appends is called a <i>history table</i> here, after the typical case. The <i>reached
 * tables</i> are those that the sink's own write changes, also through partitions and cascades.
 *
 * @param digests for each trigger, a hash of the catalog rows of its history tables, by which a migration is detected;
 *     empty if there are no such triggers
 */
public record AppendingTriggers(Set<CatalogDigest> digests) {
    public static final AppendingTriggers NONE = new AppendingTriggers(Set.of());

    public static final String REASON = "the table's triggers only append rows to other tables";

    /**
     * Selects the triggers with the given OIDs, but only one of the copies that the partitions have of a trigger: the
     * copies agree in their function, kind and WHEN condition. In {@code tgtype}, the flag 1 means FOR EACH ROW and the
     * flag 2 means BEFORE.
     */
    private static final String TRIGGERS = """
            SELECT DISTINCT ON (tgfoid, after_row, tgqual::text) concat(tgrelid::regclass, ' has trigger ', tgname) AS description,
                pg_get_triggerdef(t.oid) AS definition, prosrc AS source, prosecdef OR proconfig IS NOT NULL AS sets_role_or_path,
                CASE WHEN NOT after_row THEN 'it is not an ordinary AFTER ROW trigger'
                    WHEN lanname <> 'plpgsql' THEN 'it is not in PL/pgSQL'
                    WHEN NOT 'search_path' = ALL (SELECT split_part(unnest(proconfig), '=', 1)) THEN 'it changes a setting' END AS obstacle
            FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid JOIN pg_language l ON l.oid = prolang,
                LATERAL (SELECT tgtype & 3 = 1 AND tgconstraint = 0) AS kind (after_row)
            WHERE t.oid = ANY (?::text[]::oid[]) ORDER BY tgfoid, after_row, tgqual::text, tgrelid""";

    /** Selects whether logical decoding may read the table that the parameter names. */
    private static final String IS_TABLE_CAPTURED =
            "SELECT " + RowOrder.CAPTURED + " " + RowOrder.FROM_TABLE + " WHERE c.oid = to_regclass(?)";

    /**
     * Selects how the history table could reveal that all rows were written before the first trigger ran, or null if it
     * can't. {@link RowOrder#FROM_TABLE} provides that table as {@code c}, and its OID with those of its partitions as
     * {@code family}. The comments name the parameters.
     */
    private static final String REVEALS_ORDER = "SELECT CASE"
            + " WHEN family OPERATOR(pg_catalog.&&) written THEN 'the event itself may write'"
            + " WHEN EXISTS (SELECT FROM pg_constraint WHERE conrelid = ANY (family) AND confrelid = ANY (written))"
            + " THEN 'has a foreign key to the rows of the events'"
            + " WHEN relrowsecurity THEN 'has row security'"
            + " WHEN " + RowOrder.CAPTURED
            + " AND (" + IS_TABLE_CAPTURED + ")" // 1: the name of the trigger's table
            + " THEN 'logical decoding may read too' END "
            + RowOrder.FROM_TABLE
            + ", (SELECT ?::text[]::oid[]) AS given (written)" // 2: the OIDs of the reached tables
            + " WHERE c.oid = to_regclass(?)"; // 3: the name of the history table

    private static final String HAS_SCHEMA_USAGE =
            "SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = ?";

    private static final List<String> ALLOWED_FUNCTIONS =
            List.of("now", "transaction_timestamp", "nextval", "txid_current", "pg_current_xact_id");

    /**
     * @param setsRoleOrSearchPath whether the function may find other tables under a name than the sink's session does
     * @param obstacle why the trigger's declaration rules out a proof; null if it doesn't
     */
    private record Trigger(
            String description, String definition, String source, boolean setsRoleOrSearchPath, String obstacle) {}

    /** Proves this for all the triggers with these OIDs, which the write fires in the reached tables. */
    static AppendingTriggers prove(Connection connection, ReachedTables reached, List<String> oids)
            throws SQLException, NotCombinableException {
        Sql.RowReader<Trigger> reader = row -> new Trigger(
                row.getString("description"),
                row.getString("definition"),
                row.getString("source"),
                row.getBoolean("sets_role_or_path"),
                row.getString("obstacle"));
        Set<CatalogDigest> digests = new HashSet<>();
        for (Trigger trigger : Sql.query(connection, TRIGGERS, reader, Catalog.array(connection, oids))) {
            try {
                digests.add(proveOne(connection, reached, trigger));
            } catch (NotCombinableException e) {
                throw new NotCombinableException(
                        trigger.description() + ", which may do more than append rows: " + e.getMessage());
            }
        }
        return new AppendingTriggers(digests);
    }

    /**
     * Throws unless this trigger only appends rows. Returns the digest of the tables and functions that the proof
     * relies on.
     */
    private static CatalogDigest proveOne(Connection connection, ReachedTables reached, Trigger trigger)
            throws SQLException, NotCombinableException {
        refuseIf(trigger.obstacle() != null, trigger.obstacle());
        AppendingBody body = AppendingBody.of(trigger.definition(), trigger.source());
        Set<String> calls = checkedCalls(body);
        Set<String> historyTables = checkedTableNames(connection, trigger, body);
        // The digest is read first, so that any migration during the following steps makes it outdated.
        CatalogDigest digest = CatalogDigest.read(connection, historyTables, List.copyOf(calls));
        Set<String> sources = orderSources(connection, reached.table());
        refuseIf(calls.contains("nextval") && !sources.isEmpty(), "it may use the sequence of its own table");
        // The body may use a domain only if its checks were examined, as those of all these tables' columns were.
        List<String> examinedTypes = new ArrayList<>(reached.types());
        for (String historyTable : historyTables) {
            ReachedTables reachedByInsert = examineInsertInto(connection, historyTable);
            refuseIfRevealsOrder(connection, reached, sources, historyTable);
            examinedTypes.addAll(reachedByInsert.types());
        }
        CalledFunctions.refuseUnlisted(
                new CatalogCache(connection), body.expressions(), examinedTypes, calls, ALLOWED_FUNCTIONS);
        return digest;
    }

    /** Returns the functions that the body calls, and throws if it reads a system column. */
    private static Set<String> checkedCalls(AppendingBody body) throws NotCombinableException {
        Set<String> calls = new HashSet<>();
        for (Expression each : body.expressions()) {
            refuseIf(
                    !Collections.disjoint(each.names(), StatementFootprint.SYSTEM_COLUMNS), "it reads a system column");
            calls.addAll(each.calls());
        }
        return calls;
    }

    /** Returns the tables to which the body appends, and throws unless the sink's session finds the same ones. */
    private static Set<String> checkedTableNames(Connection connection, Trigger trigger, AppendingBody body)
            throws SQLException, NotCombinableException {
        Set<String> tables = new HashSet<>();
        for (List<String> name : body.tables()) {
            boolean lacksSchema = name.size() == 1;
            if (lacksSchema) {
                refuseIf(
                        trigger.setsRoleOrSearchPath(),
                        "it has its own role or search path, and names a table without its schema");
            } else {
                boolean usable = Catalog.isTrue(connection, HAS_SCHEMA_USAGE, name.get(0));
                refuseIf(!usable, "the sink's role lacks USAGE on schema " + name.get(0));
            }
            tables.add(new TableName(name).sql());
        }
        return tables;
    }

    /**
     * Returns what an insert into the history table reaches. Throws if that includes code which could notice whether
     * rows share a statement, such as a further trigger.
     */
    private static ReachedTables examineInsertInto(Connection connection, String historyTable)
            throws SQLException, NotCombinableException {
        ReachedTables reachedByInsert =
                new ReachedTables(connection, TableWrite.insertInto(historyTable), /* sharesTransaction= */ false);
        Optional<String> obstacle = reachedByInsert.obstacleToCombining();
        refuseIf(obstacle.isPresent(), obstacle.orElse(""));
        return reachedByInsert;
    }

    /**
     * Throws if the history table could show that all rows were written before the first trigger ran. With a shared
     * sequence, for example, two rows would get 1 and 2 instead of 1 and 3.
     *
     * @param sources the {@link #orderSources} of the trigger's table
     */
    private static void refuseIfRevealsOrder(
            Connection connection, ReachedTables reached, Set<String> sources, String historyTable)
            throws SQLException, NotCombinableException {
        Optional<String> reveals = Sql.text(
                connection, REVEALS_ORDER, reached.table(), Catalog.array(connection, reached.oids()), historyTable);
        refuseIf(reveals.isPresent(), "it writes " + historyTable + ", which " + reveals.orElse(""));
        refuseIf(
                !Collections.disjoint(sources, orderSources(connection, historyTable)),
                "its own table and " + historyTable + " use the same sequence or clock");
    }

    /** Returns the sequences and the clock from which the table's defaults take values. */
    private static Set<String> orderSources(Connection connection, String table) throws SQLException {
        return new PostgresTableDescription(connection, table)
                .columns().stream()
                        .flatMap(column -> CalledFunctions.orderSources(column.effectiveDefault()).stream())
                        .collect(Collectors.toSet());
    }

    public boolean exist() {
        return !digests.isEmpty();
    }

    /**
     * Closes the connection and requests a repeat of the transaction if a history table has been altered. Must be
     * called after the writes of a batch. The triggers themselves are part of the {@link CatalogDigest} of the table
     * that has them.
     */
    public void checkCurrent(Connection connection) throws SQLException, RepeatException {
        for (CatalogDigest digest : digests) {
            boolean current = false;
            try {
                current = digest.isCurrent(connection);
            } finally {
                // The next session examines the triggers again, also if the role may no longer look at those tables.
                if (!current) {
                    Sql.closeQuietly(connection);
                }
            }
            if (!current) {
                throw new RepeatException(RepeatReason.TABLE_ALTERED);
            }
        }
    }
}
