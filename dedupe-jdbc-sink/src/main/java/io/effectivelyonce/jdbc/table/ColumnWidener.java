package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.sink.RecordException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Widens a column of the target table when the source table sends values that no longer fit. If the sink may not alter
 * the table, the error includes the ALTER TABLE statement for the operator.
 */
final class ColumnWidener {
    private static final Logger LOG = LoggerFactory.getLogger(ColumnWidener.class);

    private final TableModeContext context;
    private final SchemaEvolver evolver;
    private final TableConfig config;
    private final ColumnTypeRules rules;
    private final Set<String> warned = new HashSet<>();

    /** The changes whose values don't fit but which are stale, as in a replay after a column was narrowed. */
    private final Set<RowChange> stale = Collections.newSetFromMap(new WeakHashMap<>());

    /**
     * The ALTER TABLE statements that failed because a stored number doesn't fit the new type. They aren't run again,
     * because each attempt copies the table up to that row.
     */
    private final Set<String> outOfRange = new HashSet<>();

    private record Widening(String column, String type) {}

    ColumnWidener(TableModeContext context) {
        this.context = context;
        this.evolver = context.evolver();
        this.config = context.config();
        this.rules = context.columns();
    }

    /**
     * Returns whether the change can be written without widening a column. It may log warnings about converted values.
     */
    boolean fits(TableDefinition table, RowChange change) {
        return neededWidening(table, change).isEmpty() || stale.contains(change);
    }

    /**
     * Returns the first column that has to be widened. For a row of a source table, that is any column that is too
     * narrow. Otherwise it is only a column that grows with its field, because any other column may round on purpose.
     */
    private Optional<Widening> neededWidening(TableDefinition table, RowChange change) {
        return change.fromSourceTable() || (config.evolve() && change.hasSchema())
                ? neededWidening(table, change, change.key()).or(() -> neededWidening(table, change, change.others()))
                : Optional.empty();
    }

    private Optional<Widening> neededWidening(TableDefinition table, RowChange change, List<ColumnValue> columns) {
        for (ColumnValue column : columns) {
            ColumnShape shape = table.column(column.name());
            if (shape == null || column.value().schema() == null) {
                continue;
            }
            if (change.fromSourceTable() || rules.growsWith(column.value().schema(), shape)) {
                Optional<String> type = rules.neededType(column.value(), shape);
                if (type.isPresent()) {
                    return Optional.of(new Widening(column.name(), type.get()));
                }
                warnOfConversion(table, column, shape);
            }
        }
        return Optional.empty();
    }

    private void warnOfConversion(TableDefinition table, ColumnValue column, ColumnShape shape) {
        if (rules.converts(column.value().schema(), shape) && warned.add(table.sql() + column.name())) {
            String type = rules.typeOf(column.value().schema());
            LOG.warn(
                    "Column {} of table {} is of type {}, and the source sends {}, so values may be stored in another form. If that"
                            + " isn't intended, run this and restart the task: {}",
                    PrintedSql.of(column.name()),
                    PrintedSql.of(table.sql()),
                    shape.type().name(),
                    type,
                    PrintedSql.of(evolver.printedWideningSql(table, column.name(), type)));
        }
    }

    /**
     * Widens the first column that is too narrow for these changes. Must be called between transactions.
     *
     * @return whether a column was altered, so that the table's definition has to be read again
     * @throws DatabaseException if the sink may not or can't widen the column
     * @throws RecordException if no type holds both a new number and the stored ones
     */
    boolean widen(TableName name, TableDefinition table, List<RowChange> changes)
            throws SQLException, DatabaseException {
        for (RowChange change : changes) {
            if (!fits(table, change) && !rememberIfStale(table, change)) {
                Widening widening = neededWidening(table, change).orElseThrow();
                refuseIfDeletedKeysGetLost(name, table, change, widening);
                alter(name, table, widening);
                return true;
            }
        }
        return false;
    }

    /**
     * Returns true, and remembers the change, if its key fits and its row has already had its version or a higher one.
     */
    private boolean rememberIfStale(TableDefinition table, RowChange change) throws SQLException {
        if (neededWidening(table, change, change.key()).isPresent()) {
            return false;
        }
        boolean isLate = context.readAndRollBack(() -> context.outcomeIfLate(table, change))
                .isPresent();
        return isLate && stale.add(change);
    }

    /** Leaves it to the operator to widen a key column if the versions of deleted rows would no longer be found. */
    private void refuseIfDeletedKeysGetLost(TableName name, TableDefinition table, RowChange change, Widening widening)
            throws SQLException, DatabaseException {
        if (!change.keyNames().contains(widening.column())
                || context.deletedRowsInUse().isEmpty()) {
            return;
        }
        DeletedRowsTable deletedRows = context.deletedRowsInUse().get();
        Optional<String> fix = context.readAndRollBack(() -> deletedRows.exists(context.connection())
                ? deletedRows.fixForNewKeyType(table, change.keyNames(), widening.column(), widening.type())
                : Optional.empty());
        if (fix.isPresent()) {
            throw new DatabaseException(
                    FailureCause.COLUMN_TOO_NARROW,
                    "",
                    "key column " + ColumnValue.quoted(widening.column()) + " of table " + name + " needs the type "
                            + widening.type()
                            + ", with which the versions of its deleted rows are no longer found, so a stale event"
                            + " could restore such a row. "
                            + fix.get() + "; then widen it with: " + manualSql(table, widening));
        }
    }

    private String manualSql(TableDefinition table, Widening widening) throws SQLException {
        return context.readAndRollBack(
                () -> evolver.manualWideningSql(context.connection(), table, widening.column(), widening.type()));
    }

    /**
     * Widens the column if {@code auto.evolve} allows it. Otherwise, or if that fails, throws an error with the
     * obstacle and the SQL for the operator.
     */
    private void alter(TableName name, TableDefinition table, Widening widening)
            throws SQLException, DatabaseException {
        String statement = evolver.widenColumnSql(table, widening.column(), widening.type());
        if (outOfRange.contains(statement)) {
            throw tooManyDigits(name, widening);
        }
        String obstacle = TableModeOptions.AUTO_EVOLVE + " is false";
        String manualSql = manualSql(table, widening);
        String fix = "widen it with: ";
        if (config.evolve()) {
            try {
                evolver.alterColumn(name, widening.column(), table.column(widening.column()), statement);
                return;
            } catch (SQLException e) {
                DatabaseException failure = SqlStateClassifier.ofStatement(context.kind(), "widening it", e);
                if (failure.reason() == FailureCause.OUT_OF_RANGE) {
                    outOfRange.add(statement);
                    throw tooManyDigits(name, widening);
                }
                // The server's message is shown unless an existing row caused the error, because it would then quote
                // that row.
                boolean quotesRow = failure.kind() == DatabaseException.Kind.RECORD;
                obstacle = (quotesRow ? failure : SqlStateClassifier.beforeAnyRecord(context.kind(), "widening it", e))
                        .getMessage();
                // The manual SQL is longer if it also removes the views or foreign keys that are in the way.
                boolean needsOnlyAlterTable =
                        manualSql.equals(evolver.printedWideningSql(table, widening.column(), widening.type()));
                if (needsOnlyAlterTable && failure.kind() != DatabaseException.Kind.ENVIRONMENT) {
                    fix = "remove that obstacle; the sink then tries again, or you run: ";
                }
            }
        }
        throw new DatabaseException(
                FailureCause.COLUMN_TOO_NARROW,
                "",
                "column " + ColumnValue.quoted(widening.column()) + " of table " + name
                        + " would alter or reject a source value, and " + obstacle + "; " + fix + manualSql);
    }

    private static RecordException tooManyDigits(TableName table, Widening widening) {
        return new RecordException("column " + ColumnValue.quoted(widening.column()) + " of table " + table
                + " needs the type " + widening.type() + " for the record's number, and a stored number is too large"
                + " for that type; change the column to text, or correct the stored number and restart the task");
    }
}
