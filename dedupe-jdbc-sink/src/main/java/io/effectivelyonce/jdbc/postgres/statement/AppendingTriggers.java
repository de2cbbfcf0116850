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
 * Proves that triggers only append rows to plain tables, and read no table. The server runs AFTER ROW triggers at the
 * end of a statement, in the order of its rows. So within one transaction, a statement for many rows appends the same
 * rows as a statement for each, provided that it has the rows in the order of their events.
 *
 * @param digests the versions of the tables that get the rows; empty if there are no such triggers
 */
public record AppendingTriggers(Set<CatalogDigest> digests) {
    public static final AppendingTriggers NONE = new AppendingTriggers(Set.of());

    public static final String REASON = "the table's triggers only append rows to other tables";

    /** Selects only one of the copies that the partitions have of a trigger. */
    private static final String TRIGGERS = """
            SELECT DISTINCT ON (tgfoid, after_row, tgqual::text) concat(tgrelid::regclass, ' has trigger ', tgname),
                pg_get_triggerdef(t.oid), prosrc, prosecdef OR proconfig IS NOT NULL,
                CASE WHEN NOT after_row THEN 'it is not an ordinary AFTER ROW trigger'
                    WHEN lanname <> 'plpgsql' THEN 'it is not in PL/pgSQL'
                    WHEN NOT 'search_path' = ALL (SELECT split_part(unnest(proconfig), '=', 1)) THEN 'it changes a setting' END
            FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid JOIN pg_language l ON l.oid = prolang,
                LATERAL (SELECT tgtype & 3 = 1 AND tgconstraint = 0) AS kind (after_row)
            WHERE t.oid = ANY (?::text[]::oid[]) ORDER BY tgfoid, after_row, tgqual::text, tgrelid""";

    /** All rows of a statement are written before its first trigger runs. Selects how a table could reveal that. */
    private static final String REVEALS_ORDER = """
            SELECT CASE WHEN family OPERATOR(pg_catalog.&&) written THEN 'the event itself may write'
                WHEN EXISTS (SELECT FROM pg_constraint WHERE conrelid = ANY (family) AND confrelid = ANY (written))
                    THEN 'has a foreign key to the rows of the events'
                WHEN relrowsecurity THEN 'has row security'
                WHEN %1$s AND (SELECT %1$s %2$s WHERE c.oid = to_regclass(?)) THEN 'logical decoding may read too' END
            %2$s, (SELECT ?::text[]::oid[]) AS given (written) WHERE c.oid = to_regclass(?)""".formatted(RowOrder.CAPTURED, RowOrder.FROM_TABLE);

    private static final String USABLE =
            "SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = ?";

    private static final List<String> KNOWN =
            List.of("now", "transaction_timestamp", "nextval", "txid_current", "pg_current_xact_id");

    /**
     * @param setsRoleOrSearchPath whether the function may find other tables under a name than the sink's session does
     */
    private record Trigger(
            String description, String definition, String source, boolean setsRoleOrSearchPath, String obstacle) {}

    /** Proves this for all the triggers with these OIDs, which the write fires in the reached tables. */
    static AppendingTriggers prove(Connection connection, ReachedTables reached, List<String> oids)
            throws SQLException, NotCombinableException {
        Sql.RowReader<Trigger> reader = row ->
                new Trigger(row.getString(1), row.getString(2), row.getString(3), row.getBoolean(4), row.getString(5));
        Set<CatalogDigest> versions = new HashSet<>();
        for (Trigger trigger : Sql.query(connection, TRIGGERS, reader, Catalog.array(connection, oids))) {
            try {
                versions.add(prove(connection, reached, trigger));
            } catch (NotCombinableException e) {
                throw new NotCombinableException(
                        trigger.description() + ", which may do more than append rows: " + e.getMessage());
            }
        }
        return new AppendingTriggers(versions);
    }

    private static CatalogDigest prove(Connection connection, ReachedTables reached, Trigger trigger)
            throws SQLException, NotCombinableException {
        refuseIf(trigger.obstacle() != null, trigger.obstacle());
        AppendingBody body = AppendingBody.of(trigger.definition(), trigger.source());
        Set<String> calls = new HashSet<>();
        for (Expression each : body.expressions()) {
            refuseIf(
                    !Collections.disjoint(each.names(), StatementFootprint.SYSTEM_COLUMNS), "it reads a system column");
            calls.addAll(each.calls());
        }
        Set<String> tables = new HashSet<>();
        for (List<String> name : body.tables()) {
            if (name.size() == 1) {
                refuseIf(
                        trigger.setsRoleOrSearchPath(),
                        "it has its own role or search path, and names a table without its schema");
            } else {
                boolean usable = Catalog.isTrue(connection, USABLE, name.get(0));
                refuseIf(!usable, "the sink's role lacks USAGE on schema " + name.get(0));
            }
            tables.add(new TableName(name).sql());
        }
        // The version is read first, so that any migration during the following steps makes the version outdated.
        CatalogDigest version = CatalogDigest.read(connection, tables, List.copyOf(calls));
        Set<String> sources = orderSources(connection, reached.table());
        refuseIf(calls.contains("nextval") && !sources.isEmpty(), "it may use the sequence of its own table");
        List<String> types = new ArrayList<>(reached.types());
        for (String table : tables) {
            TableWrite insert = new TableWrite(table, true, false, false, Set.of(), Optional.of(Set.of()));
            ReachedTables appended = new ReachedTables(connection, insert, false);
            Optional<String> obstacle = appended.obstacleToCombining();
            refuseIf(obstacle.isPresent(), obstacle.orElse(""));
            Optional<String> reveals = Sql.text(
                    connection, REVEALS_ORDER, reached.table(), Catalog.array(connection, reached.oids()), table);
            refuseIf(reveals.isPresent(), "it writes " + table + ", which " + reveals.orElse(""));
            refuseIf(
                    !Collections.disjoint(sources, orderSources(connection, table)),
                    "its own table and " + table + " use the same sequence or clock");
            types.addAll(appended.types());
        }
        CalledFunctions.refuseUnlisted(connection, body.expressions(), types, calls, KNOWN);
        return version;
    }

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
     * Requests a repeat if a table that gets the rows has been altered. Must be called after the writes of a batch. The
     * triggers themselves are part of the {@link CatalogDigest} of their own table.
     */
    public void checkCurrent(Connection connection) throws SQLException, RepeatException {
        for (CatalogDigest version : digests) {
            boolean current = false;
            try {
                current = version.isCurrent(connection);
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
