package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.statement.DistinctKeyBatches;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.RowState;
import io.effectivelyonce.jdbc.table.RowStore;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.WritePlanner;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.Effect;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads, locks and writes the rows of MySQL tables for table mode. Rows are written in the order of their events, and
 * adjacent rows with the same columns share a statement unless the table has a trigger. {@link LockedRowBatching} makes
 * the one exception to that order.
 */
final class MySqlRowStore implements RowStore {
    private static final int MAX_INSERTS = 5_000;

    private final SqlRunner runner;
    private final MySqlTableCatalog catalog;
    private final IndexHints hints;
    private final TableConfig config;
    private final Optional<String> versionColumn;
    private final MySqlRowStateReader states;

    /** For each table, the columns that statements of this session have written. */
    private final Map<String, Set<String>> writtenColumns = new HashMap<>();

    /** The table that is being read or written, for error messages. */
    private String target = "no table";

    MySqlRowStore(SqlRunner runner, MySqlTableCatalog catalog, IndexHints hints, TableConfig config) {
        this.runner = runner;
        this.catalog = catalog;
        this.hints = hints;
        this.config = config;
        this.versionColumn = config.versioning().map(TableConfig.Versioning::column);
        this.states = new MySqlRowStateReader(runner, hints, versionColumn, config.softDeleteColumn());
    }

    @Override
    public List<RowState> read(List<EncodedChange> rows, boolean lock) throws SQLException {
        target = "table " + rows.get(0).definition().sql();
        return states.read(rows, lock);
    }

    @Override
    public boolean hasRow(EncodedChange row, Optional<String> flag) throws SQLException {
        RowStatementBuilder statements = new RowStatementBuilder(
                row.definition(), row.keyNames(), row.key().size());
        return runner.query(statements.selectOne(statements.row(row.key()), flag), found -> {}) > 0;
    }

    /** The binary log shows the order of the writes, so they aren't sorted. Their rows are locked first instead. */
    @Override
    public void avoidDeadlocks(Collection<List<EncodedChange>> groups, boolean readsFirst) throws SQLException {
        if (config.changesExistingRows() && !readsFirst) {
            for (List<EncodedChange> rows : groups) {
                read(rows, true);
            }
        }
    }

    @Override
    public void write(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException {
        List<WritePlanner.Step> arranged = LockedRowBatching.insertsFirst(
                steps.stream().filter(step -> step.write().hasEffect()).toList(), catalog::batching);
        boolean mayCascade = steps.stream()
                .map(WritePlanner.Step::write)
                .anyMatch(write -> write.kind() == RowWrite.Kind.DELETE
                        || !write.definition()
                                .sql()
                                .equals(steps.get(0).write().definition().sql()));
        boolean mayFireTriggersAgain = config.replica()
                && arranged.stream()
                        .anyMatch(step ->
                                !catalog.batching(step.write().definition()).plain());
        long otherWrites = mayFireTriggersAgain ? runner.countOtherWrites() : 0;
        for (List<WritePlanner.Step> run :
                DistinctKeyBatches.inOrder(arranged, WritePlanner.Step::hasFormOf, this::onceInStatement)) {
            writeAlike(run.stream().map(WritePlanner.Step::write).toList(), mayCascade);
        }
        if (mayFireTriggersAgain && runner.countOtherWrites() > otherWrites) {
            throw triggerInReplica(arranged);
        }
    }

    private static RecordException triggerInReplica(List<WritePlanner.Step> written) {
        String tables = written.stream()
                .map(step -> step.write().definition().sql())
                .distinct()
                .collect(Collectors.joining(" or "));
        return new RecordException(
                RecordException.Reaction.FAIL,
                "a trigger on table " + tables + " writes additional rows, although "
                        + TableModeOptions.REPLICATION_ROLE
                        + "=replica says that triggers have already fired at the source. This server can't disable"
                        + " triggers, so the change was rolled back. List them with SHOW TRIGGERS as an"
                        + " administrator. If they belong to an online schema change, such as"
                        + " pt-online-schema-change, keep them, and restart the task when it has finished."
                        + " Otherwise drop them. If triggers and foreign keys are meant to act on the replica, set "
                        + TableModeOptions.REPLICATION_ROLE + "=origin");
    }

    /**
     * Returns a value that no other write in the same statement may have, or null if this write can join any statement.
     */
    private Object onceInStatement(WritePlanner.Step step) {
        TableDefinition table = step.row().definition();
        if (!catalog.sharesStatements(table)) {
            return table.sql();
        }
        return step.write().kind() == RowWrite.Kind.UPDATE ? step.key() : null;
    }

    /**
     * Writes rows with the same kind, table and columns. The first write stands for that <em>form</em> here and in the
     * methods below.
     *
     * @param mayCascade whether the batch deletes rows or writes other tables, so that a cascade could remove a locked
     *     row
     */
    private void writeAlike(List<RowWrite> writes, boolean mayCascade) throws SQLException, DatabaseException {
        RowWrite form = writes.get(0);
        target = "table " + form.definition().sql();
        checkAndRememberColumns(form);
        RowStatementBuilder statements = statementsFor(form);
        List<List<Object>> rows =
                writes.stream().map(write -> statements.row(write.textValues())).toList();
        if (form.kind() == RowWrite.Kind.UPDATE
                && rows.size() > 1
                && config.mode() == TableConfig.InsertMode.UPSERT
                && catalog.batching(form.definition()).upsertFindsRow(form, mayCascade)
                && writes.stream().noneMatch(LockedRowBatching::hasNullForAutoIncrement)) {
            rows = rows.subList(updateByUpsert(statements, rows), rows.size());
        }
        String hint = form.kind() == RowWrite.Kind.UPDATE ? hints.of(form.definition(), keyNames(form)) : "";
        List<List<List<Object>>> parts = switch (form.kind()) {
            case INSERT, UPSERT -> runner.split(rows, MAX_INSERTS, RowStatementBuilder::size);
            case UPDATE, DELETE -> runner.split(rows, RowStatementBuilder.MAX_KEYS, statements::sizeWithKeys);
        };
        for (List<List<Object>> part : parts) {
            try {
                int matched = runner.update(statement(form, statements, part, hint));
                if (matched != part.size() && form.kind() == RowWrite.Kind.UPDATE) {
                    throw conflict();
                }
            } catch (SQLException e) {
                if (RowStatementBuilder.foundHigherVersion(e) || wasInsertedMeanwhile(e, form, part)) {
                    throw conflict();
                }
                if (SqlStateClassifier.causeOf(DatabaseKind.MYSQL, e) == FailureCause.NO_DEFAULT) {
                    rejectIfOthersHaveColumn(form);
                }
                throw e;
            }
        }
    }

    /**
     * Updates locked rows with upserts, which cost the server less than an UPDATE that compares each row with each key.
     *
     * @return how many of the leading rows were updated
     */
    private int updateByUpsert(RowStatementBuilder statements, List<List<Object>> rows) throws SQLException {
        int updated = 0;
        try {
            for (List<List<Object>> part :
                    runner.split(rows, MAX_INSERTS, row -> RowStatementBuilder.size(row) + ",0".length())) {
                runner.update(statements.upsertExisting(part));
                updated += part.size();
            }
        } catch (SQLException e) {
            // An upsert also checks the row that it would insert, so only an UPDATE shows whether a record is invalid.
            // After an error in the data, the server has undone only this statement.
            if (SqlStateClassifier.causeOf(DatabaseKind.MYSQL, e).kind() != DatabaseException.Kind.RECORD) {
                throw e;
            }
        }
        return updated;
    }

    private static RowStatementBuilder statementsFor(RowWrite form) {
        return new RowStatementBuilder(form.definition(), form.columns(), form.keyColumns(), form.defaulted());
    }

    private static List<String> keyNames(RowWrite form) {
        return form.columns().subList(0, form.keyColumns());
    }

    private BoundSql statement(RowWrite form, RowStatementBuilder statements, List<List<Object>> rows, String hint) {
        return switch (form.kind()) {
            case INSERT -> statements.insert(rows);
            case UPSERT -> statements.upsert(rows, versionColumn);
            case UPDATE -> statements.update(rows, hint);
            case DELETE ->
                statements.delete(rows, catalog.batching(form.definition()).plain());
        };
    }

    private void checkAndRememberColumns(RowWrite form) {
        Set<String> columns = MySqlTableCatalog.inAnyCase(List.of());
        for (String column : form.columns()) {
            if (!columns.add(column)) {
                throw new RecordException("column " + ColumnValue.quoted(column)
                        + " would get two values, because the server ignores the case of its name; use the same"
                        + " spelling in the key, the value and the options, or rename a field");
            }
        }
        writtenColumns
                .computeIfAbsent(form.definition().sql(), table -> MySqlTableCatalog.inAnyCase(List.of()))
                .addAll(columns);
    }

    /**
     * Returns whether a duplicate key error means that another session has inserted one of the rows, which couldn't be
     * locked while it was missing. If all rows are still missing, the duplicate is in another unique key.
     */
    private boolean wasInsertedMeanwhile(SQLException error, RowWrite form, List<List<Object>> rows)
            throws SQLException {
        if (form.kind() != RowWrite.Kind.INSERT
                || config.mode() == TableConfig.InsertMode.INSERT
                || SqlStateClassifier.causeOf(DatabaseKind.MYSQL, error) != FailureCause.DUPLICATE_KEY) {
            return false;
        }
        List<List<Object>> keys =
                rows.stream().map(row -> row.subList(0, form.keyColumns())).toList();
        return !states.find(form.definition(), keyNames(form), keys, /* lock= */ false)
                .isEmpty();
    }

    /**
     * Rejects a record that lacks a required column if other records had that column. If no record had it, a migration
     * has probably added the column, and the record isn't at fault.
     */
    private void rejectIfOthersHaveColumn(RowWrite form) {
        Set<String> given = MySqlTableCatalog.inAnyCase(form.columns());
        for (String column : form.definition().required()) {
            if (!given.contains(column) && hasWrittenColumn(form.definition(), column)) {
                throw new RecordException("a new row of " + target + " needs a value for column " + column
                        + " (error 1364); send the whole row, or add a default to the column");
            }
        }
    }

    private DatabaseException conflict() {
        return new RepeatException(RepeatReason.ROW_CHANGED, target);
    }

    @Override
    public boolean encodingChecksLimits() {
        return true;
    }

    @Override
    public void forgetTables() {
        hints.forget();
    }

    @Override
    public boolean hasWrittenColumn(TableDefinition table, String column) {
        return writtenColumns.getOrDefault(table.sql(), Set.of()).contains(column);
    }

    @Override
    public String target() {
        return target;
    }

    @Override
    public Effect preview(String action, RowWrite write) {
        RowStatementBuilder statements = statementsFor(write);
        List<Object> row = statements.row(write.textValues());
        // The statement is built with the columns' positions as its values, to find out which column each parameter
        // belongs to.
        BoundSql sql = statement(
                write,
                statements,
                List.of(List.copyOf(IntStream.range(0, row.size()).boxed().toList())),
                "");
        Map<String, String> values = new LinkedHashMap<>();
        for (Object index : sql.values()) {
            int column = (Integer) index;
            values.put(
                    (values.size() + 1) + " " + write.columns().get(column),
                    row.get(column) instanceof byte[] bytes
                            ? "0x" + HexFormat.of().formatHex(bytes)
                            : write.textValues().get(column));
        }
        return new Effect(action, sql.text(), values, "", "", "Adjacent rows with the same columns share a statement.");
    }
}
