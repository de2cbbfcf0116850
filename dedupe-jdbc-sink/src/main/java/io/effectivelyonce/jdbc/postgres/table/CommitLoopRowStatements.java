package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.jdbc.config.StatementConfig.ExpectedRows;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.statement.SqlFragments;
import io.effectivelyonce.jdbc.postgres.statement.StatementBranch;
import io.effectivelyonce.jdbc.postgres.statement.StatementBranch.Execution;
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
 *
 * <p>If the sink <em>remembers deleted</em> rows, it stores the version of each deletion in the table of deleted rows,
 * so that an older change doesn't bring the row back.
 */
public final class CommitLoopRowStatements {
    /**
     * The statements that run before and after a write. The examples are for the table {@code t} with the key
     * {@code id}. In them {@code s} is the row of arguments, in which {@code s.c0} is the key and {@code s.c1} the
     * table's name, and {@code DELETED} stands for {@link PostgresDeletedRowsTable#versionSubquery}. A PERFORM that
     * finds no row ends the loop.
     */
    private enum Kind {
        /** Takes the shared lock of the deleted rows: {@code PERFORM pg_advisory_xact_lock_shared(...) FROM s}. */
        SHARED_LOCK,
        /** Takes that lock exclusively, because the deletion of a missing row has no row to lock. */
        EXCLUSIVE_LOCK,
        /**
         * Locks the row, and compares its existence, its version and the version of its last deletion with the plan:
         *
         * <pre>{@code
         * PERFORM FROM s LEFT JOIN LATERAL
         *     (SELECT true AS present, o.version AS version FROM t AS o WHERE o.id = s.c0::int FOR UPDATE) AS held ON true
         * WHERE (held.present IS NOT NULL) = s.c2::boolean AND held.version IS NOT DISTINCT FROM s.c3::bigint
         *     AND DELETED IS NOT DISTINCT FROM s.c4::bigint
         * }</pre>
         */
        STATE,
        /**
         * Checks after an insert that no other session has meanwhile deleted the row with the same or a higher version:
         * {@code PERFORM FROM s WHERE (DELETED >= s.c2::bigint) IS NOT TRUE}.
         */
        NO_NEWER_DELETE,
        /**
         * Stores the version of a deletion: {@code INSERT INTO deleted_rows ... SELECT s.c1,
         * jsonb_build_array(s.c0::int), s.c2::bigint FROM s ...}.
         */
        SAVE_DELETE
    }

    private record RowCommand(Kind kind, TableDefinition table, List<String> key, boolean asksDeletedRows) {}

    private record Write(RowWrite.Form form, ExpectedRows rows) {}

    private final TableConfig config;
    private final RowSqlBuilder sql;
    private final Map<RowCommand, StatementBranch> commands = new HashMap<>();
    private final Map<Write, StatementBranch> writes = new HashMap<>();

    public CommitLoopRowStatements(TableConfig config) {
        this.config = config;
        this.sql = new RowSqlBuilder(
                config.versioning().map(TableConfig.Versioning::column), CommitLoopRowStatements::argumentsAsRow);
    }

    /**
     * Returns the FROM item {@code s}, which has the loop's arguments for a statement as the text columns {@code c0},
     * {@code c1} and so on.
     */
    private static String argumentsAsRow(int columns) {
        return "(SELECT " + SqlFragments.listed(columns, i -> StatementBranch.variable(i) + " AS c" + i) + ") AS s";
    }

    /** Returns the statements, with their arguments, that the loop runs for one change. */
    public List<Execution> of(PlannedRow planned) {
        EncodedChange row = planned.row();
        boolean rowIsMissing =
                planned.expected().filter(state -> !state.exists()).isPresent();
        boolean applied = planned.outcome() == Outcome.APPLIED;
        List<Execution> executions = new ArrayList<>();
        boolean savesDeletion = config.remembersDeleted() && applied && row.deletion();
        if (planned.asksDeletedRows()) {
            boolean deletesMissingRow = savesDeletion && rowIsMissing;
            executions.add(execution(deletesMissingRow ? Kind.EXCLUSIVE_LOCK : Kind.SHARED_LOCK, planned));
        }
        planned.expected()
                .ifPresent(state -> executions.add(execution(
                        Kind.STATE,
                        planned,
                        Boolean.toString(state.exists()),
                        text(state.version()),
                        text(state.deletedVersion()))));
        planned.write()
                .ifPresent(
                        write -> executions.add(write(write, planned.expected().isPresent())));
        if (savesDeletion) {
            executions.add(execution(Kind.SAVE_DELETE, planned, text(row.version())));
        } else if (planned.asksDeletedRows() && rowIsMissing && planned.write().isPresent()) {
            executions.add(execution(Kind.NO_NEWER_DELETE, planned, text(row.version())));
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
        boolean mustAffectOneRow =
                locked && write.setsAnyColumn() && write.definition().countsRows();
        return writes.computeIfAbsent(
                        new Write(write.form(), mustAffectOneRow ? ExpectedRows.ONE : ExpectedRows.ANY),
                        id -> StatementBranch.internal(
                                sql.of(write), write.columns().size(), id.rows()))
                .with(write.textValues());
    }

    /**
     * Returns a statement that locks or checks a row. Its arguments are the row's key, the name of its table, and then
     * the given values.
     */
    private Execution execution(Kind kind, PlannedRow planned, String... furtherArguments) {
        EncodedChange row = planned.row();
        List<String> arguments = new ArrayList<>(row.key());
        arguments.add(row.definition().sql());
        Collections.addAll(arguments, furtherArguments);
        return commands.computeIfAbsent(
                        new RowCommand(kind, row.definition(), row.keyNames(), planned.asksDeletedRows()),
                        id -> StatementBranch.internal(
                                sqlOf(id, argumentsAsRow(arguments.size())),
                                arguments.size(),
                                kind == Kind.SAVE_DELETE ? ExpectedRows.ANY : ExpectedRows.ONE))
                .with(arguments);
    }

    private String sqlOf(RowCommand command, String argumentsAsRow) {
        return switch (command.kind()) {
            case SHARED_LOCK, EXCLUSIVE_LOCK ->
                "PERFORM " + PostgresDeletedRowsTable.lock(tableName(command), command.kind() == Kind.EXCLUSIVE_LOCK)
                        + " FROM " + argumentsAsRow;
            case STATE -> stateSql(command, argumentsAsRow);
            case NO_NEWER_DELETE ->
                "PERFORM FROM " + argumentsAsRow + " WHERE (" + deletedVersion(command) + " >= "
                        + furtherArgument(command, 0) + "::bigint) IS NOT TRUE";
            case SAVE_DELETE ->
                PostgresDeletedRowsTable.save(
                        config.versioning().orElseThrow().deletedRowsTable(),
                        tableName(command) + ", " + PostgresDeletedRowsTable.key(command.table(), command.key()) + ", "
                                + furtherArgument(command, 0) + "::bigint FROM " + argumentsAsRow);
        };
    }

    private String stateSql(RowCommand command, String argumentsAsRow) {
        String expectedToExist = furtherArgument(command, 0) + "::boolean";
        String expectedVersion = furtherArgument(command, 1) + "::bigint";
        String expectedDeletedVersion = furtherArgument(command, 2) + "::bigint";
        return "PERFORM FROM " + argumentsAsRow + " LEFT JOIN LATERAL (" + lockingQuery(command) + ") AS held ON true"
                + " WHERE (held.present IS NOT NULL) = " + expectedToExist
                + " AND held.version IS NOT DISTINCT FROM " + expectedVersion
                + (command.asksDeletedRows()
                        ? " AND " + deletedVersion(command) + " IS NOT DISTINCT FROM " + expectedDeletedVersion
                        : "");
    }

    /** Returns the SQL for the argument with the table's name, which follows the values of the key. */
    private static String tableName(RowCommand command) {
        return "s.c" + command.key().size();
    }

    /** Returns the SQL for one of the arguments after the table's name, counted from 0. */
    private static String furtherArgument(RowCommand command, int index) {
        return "s.c" + (command.key().size() + 1 + index);
    }

    private String lockingQuery(RowCommand command) {
        return "SELECT true AS present, "
                + config.versioning()
                        .map(versioning -> "o." + POSTGRES.quoted(versioning.column()))
                        .orElse("NULL::bigint")
                + " AS version FROM " + command.table().sql() + " AS o WHERE "
                + RowLookup.equal(command.table(), command.key(), command.key(), /* first= */ 0)
                + (config.deletes().isPresent() ? " FOR UPDATE" : " FOR NO KEY UPDATE");
    }

    private String deletedVersion(RowCommand command) {
        return PostgresDeletedRowsTable.versionSubquery(
                config.versioning().orElseThrow().deletedRowsTable(),
                tableName(command),
                command.table(),
                command.key());
    }
}
