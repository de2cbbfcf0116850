package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.Effect;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Shows the statement that a task would run for a change, without writing, locking or altering anything.
 *
 * <p>The connection is in auto-commit mode, except while the catalog is read, because those reads end with a rollback.
 */
public final class RowPreview {
    private final TableModeContext context;
    private final TableConfig config;

    /**
     * The preview can't create or alter a table, because the connection factory that it supplies for such statements
     * always throws.
     */
    public RowPreview(TableName table, Function<ConnectionFactory, TableModeContext> context) {
        this.context = context.apply(() -> {
            throw new ConnectException("the task would first create or alter table " + table);
        });
        this.config = this.context.config();
    }

    /**
     * Returns the statement that the change would run, with its parameters.
     *
     * @throws ConnectException if the table has to be created or altered first
     * @throws RecordException if the change doesn't fit the table
     */
    public Effect of(String action, RowChange change) throws SQLException, DatabaseException {
        TableDefinition table = definition(change);
        Effect effect = plannedStatement(action, table, change);
        context.connection().setAutoCommit(false);
        WrittenColumns columns = new WrittenColumns(config);
        columns.add(change);
        String batching = context.explain(context.batchRestriction(change.table(), columns));
        context.connection().setAutoCommit(true);
        return effect.withRemarks(effect.note(), (effect.batching() + " " + batching).strip());
    }

    private Effect plannedStatement(String action, TableDefinition table, RowChange change) throws SQLException {
        EncodedChange row = EncodedChange.of(0, change, table, config.encoder());
        boolean newer = isNewer(table, change);
        List<WritePlanner.Step> steps = new ArrayList<>();
        WritePlanner plan = new WritePlanner(config, steps);
        if (TableWriter.mustLock(config, List.of(row))) {
            // A late change is planned as if its row existed without a version, so that there is a statement to show.
            boolean exists = !newer
                    || context.rows()
                            .read(List.of(row), /* lock= */ false)
                            .get(0)
                            .exists();
            plan.add(row, new RowState(/* rowNumber= */ 0, exists, OptionalLong.empty(), OptionalLong.empty()));
        } else {
            plan.addWithoutState(row);
        }

        return steps.stream()
                .map(WritePlanner.Step::write)
                .filter(RowWrite::hasEffect)
                .findFirst()
                .map(write -> context.rows().preview(action, write))
                .map(effect -> newer
                        ? effect
                        : effect.withRemarks("It would not run now: the row has had this version or a higher one.", ""))
                .orElseGet(() -> new Effect(action, "", Map.of(), "", "There is no row or column to change."));
    }

    private TableDefinition definition(RowChange change) throws SQLException, DatabaseException {
        TableDefinitions definitions = new TableDefinitions(context);
        context.connection().setAutoCommit(false);
        definitions.prepare(List.of(change));
        context.connection().setAutoCommit(true);
        return definitions.of(change.table());
    }

    /**
     * Before a task has first started, the table of deleted rows doesn't exist, and every change counts as newer than
     * its row.
     */
    private boolean isNewer(TableDefinition table, RowChange change) throws SQLException {
        context.lookForDeletedRows(List.of(change.table()));
        return (config.remembersDeleted()
                        && !context.deletedRows().orElseThrow().exists(context.connection()))
                || context.outcomeIfLate(table, change).isEmpty();
    }
}
