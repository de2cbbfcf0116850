package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.jdbc.config.StatementConfig.ExpectedRows;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.statement.LoopStatement;
import io.effectivelyonce.jdbc.postgres.statement.LoopStatement.Execution;
import io.effectivelyonce.jdbc.postgres.statement.SqlFragments;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.PlannedRow;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.sink.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Builds the statements with which a PL/pgSQL loop on the server writes planned rows, one transaction for each row. If
 * a plan depends on the state of its row, the loop first locks the row and compares its state. The loop ends if a
 * trigger or another session has changed that state, and the remaining changes are planned again.
 */
public final class CommitLoopRowStatements {
    private enum Purpose {
        SHARED_LOCK,
        EXCLUSIVE_LOCK,
        STATE,
        NO_NEWER_DELETE,
        SAVE_DELETE
    }

    private record Helper(Purpose purpose, TableDefinition table, List<String> key) {}

    private record Write(RowWrite.Form form, ExpectedRows rows) {}

    private final TableConfig config;
    private final RowSqlBuilder sql;
    private final Map<Helper, LoopStatement> helpers = new HashMap<>();
    private final Map<Write, LoopStatement> writes = new HashMap<>();

    public CommitLoopRowStatements(TableConfig config) {
        this.config = config;
        this.sql = new RowSqlBuilder(
                config.versioning().map(TableConfig.Versioning::column), CommitLoopRowStatements::row);
    }

    private static String row(int columns) {
        return "(SELECT " + SqlFragments.listed(columns, i -> LoopStatement.variable(i) + " AS c" + i) + ") AS s";
    }

    /** Returns the statements, with their arguments, that the loop runs for one change. */
    public List<Execution> of(PlannedRow planned) {
        EncodedChange row = planned.row();
        boolean missing = planned.expected().filter(state -> !state.exists()).isPresent();
        boolean applied = planned.outcome() == Outcome.APPLIED;
        List<Execution> executions = new ArrayList<>();
        if (config.remembersDeleted()) {
            executions.add(
                    helper(applied && missing && row.deletion() ? Purpose.EXCLUSIVE_LOCK : Purpose.SHARED_LOCK, row));
        }
        planned.expected()
                .ifPresent(state -> executions.add(helper(
                        Purpose.STATE,
                        row,
                        Boolean.toString(state.exists()),
                        text(state.version()),
                        text(state.deletedVersion()))));
        planned.write()
                .ifPresent(
                        write -> executions.add(write(write, planned.expected().isPresent())));
        if (config.remembersDeleted() && applied && row.deletion()) {
            executions.add(helper(Purpose.SAVE_DELETE, row, text(row.version())));
        } else if (config.remembersDeleted() && missing && planned.write().isPresent()) {
            executions.add(helper(Purpose.NO_NEWER_DELETE, row, text(row.version())));
        }
        return executions;
    }

    private static String text(OptionalLong version) {
        return version.isPresent() ? Long.toString(version.getAsLong()) : null;
    }

    /**
     * The number of affected rows is checked only for a table without triggers and rules, which could change that
     * number.
     */
    private Execution write(RowWrite write, boolean locked) {
        boolean counts = locked && write.setsAnyColumn() && write.definition().countsRows();
        return writes.computeIfAbsent(
                        new Write(write.form(), counts ? ExpectedRows.ONE : ExpectedRows.ANY),
                        first -> LoopStatement.internal(
                                sql.of(write), write.columns().size(), first.rows()))
                .with(write.textValues());
    }

    /**
     * Returns a statement that locks or checks a row. Its arguments are the row's key, the name of its table, and then
     * the given values.
     */
    private Execution helper(Purpose purpose, EncodedChange row, String... more) {
        List<String> arguments = new ArrayList<>(row.key());
        arguments.add(row.definition().sql());
        Collections.addAll(arguments, more);
        return helpers.computeIfAbsent(
                        new Helper(purpose, row.definition(), row.keyNames()),
                        first -> LoopStatement.internal(
                                command(first, row(arguments.size())),
                                arguments.size(),
                                purpose == Purpose.SAVE_DELETE ? ExpectedRows.ANY : ExpectedRows.ONE))
                .with(arguments);
    }

    private String command(Helper helper, String row) {
        int size = helper.key().size();
        String table = "s.c" + size;
        String first = "s.c" + (size + 1);
        return switch (helper.purpose()) {
            case SHARED_LOCK, EXCLUSIVE_LOCK ->
                "PERFORM " + PostgresDeletedRowsTable.lock(table, helper.purpose() == Purpose.EXCLUSIVE_LOCK) + " FROM "
                        + row;
            case STATE ->
                "PERFORM FROM " + row + " LEFT JOIN LATERAL (" + locked(helper) + ") AS held ON true"
                        + " WHERE (held.present IS NOT NULL) = " + first + "::boolean"
                        + " AND held.version IS NOT DISTINCT FROM s.c" + (size + 2) + "::bigint"
                        + (config.remembersDeleted()
                                ? " AND " + deletedAt(helper) + " IS NOT DISTINCT FROM s.c" + (size + 3) + "::bigint"
                                : "");
            case NO_NEWER_DELETE ->
                "PERFORM FROM " + row + " WHERE (" + deletedAt(helper) + " >= " + first + "::bigint) IS NOT TRUE";
            case SAVE_DELETE ->
                PostgresDeletedRowsTable.save(
                        config.versioning().orElseThrow().deletedRowsTable(),
                        table + ", " + PostgresDeletedRowsTable.key(helper.table(), helper.key()) + ", " + first
                                + "::bigint FROM " + row);
        };
    }

    private String locked(Helper helper) {
        return "SELECT true AS present, "
                + config.versioning()
                        .map(guard -> "o." + POSTGRES.quoted(guard.column()))
                        .orElse("NULL::bigint")
                + " AS version FROM " + helper.table().sql() + " AS o WHERE "
                + RowLookup.equal(helper.table(), helper.key(), helper.key(), 0)
                + (config.deletes().isPresent() ? " FOR UPDATE" : " FOR NO KEY UPDATE");
    }

    private String deletedAt(Helper helper) {
        return "(SELECT version FROM "
                + config.versioning().orElseThrow().deletedRowsTable().sql() + " WHERE table_name = s.c"
                + helper.key().size() + " AND row_key = " + PostgresDeletedRowsTable.key(helper.table(), helper.key())
                + ")";
    }
}
