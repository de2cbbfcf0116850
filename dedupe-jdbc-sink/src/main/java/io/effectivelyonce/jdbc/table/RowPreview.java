package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.postgres.ConnectionFactory;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.sink.inspect.Effect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.connect.errors.ConnectException;

/** Plans the write of a change as a task would, without writing, locking or altering anything. */
public final class RowPreview {
    private final Connection connection;
    private final TableConfig config;
    private final RowLookup rows;

    public RowPreview(Connection connection, TableConfig config) {
        this.connection = connection;
        this.config = config;
        this.rows = new RowLookup(connection, config);
    }

    /**
     * The statement with its parameters.
     *
     * @throws ConnectException if the table has to be created or altered first
     * @throws RecordException if the change doesn't fit the table
     */
    public Effect of(String action, RowChange change) throws SQLException, DatabaseException {
        TableDefinition table = definition(change);
        EncodedChange row = EncodedChange.of(0, change, table, config.encoder());
        boolean newer = isNewer(table, change);
        List<WritePlanner.Step> steps = new ArrayList<>();
        WritePlanner plan = new WritePlanner(config, steps);
        if (TableWriter.mustLock(config, List.of(row))) {
            plan.add(row, new RowState(0, !newer || exists(table, change), OptionalLong.empty(), OptionalLong.empty()));
        } else {
            plan.addWithoutState(row);
        }
        String note = newer
                ? "Each parameter is an array, with one element for each row of a batch."
                : "It would not run now: the row has had this version or a higher one.";
        return steps.stream()
                .map(WritePlanner.Step::write)
                .filter(RowWrite::hasEffect)
                .findFirst()
                .map(write -> new Effect(
                        action,
                        new RowSqlBuilder(config.guard().map(TableConfig.Guard::column)).of(write),
                        parameters(write),
                        "",
                        note))
                .orElseGet(() -> new Effect(action, "", Map.of(), "", "There is no row or column to change."));
    }

    /** The evolver gets no connection, so it can't change a table. */
    private TableDefinition definition(RowChange change) throws SQLException, DatabaseException {
        ConnectionFactory none = () -> {
            throw new ConnectException("the task would first create or alter table " + change.table());
        };
        TableDefinitions definitions = new TableDefinitions(connection, new SchemaEvolver(none, config), config);
        connection.setAutoCommit(false);
        definitions.prepare(List.of(change));
        connection.setAutoCommit(true);
        return definitions.of(change.table());
    }

    /** The guard table is missing before a task's first start. */
    private boolean isNewer(TableDefinition table, RowChange change) throws SQLException {
        return (config.remembersDeleted()
                        && !new DeletedRowsTable(config.guard().orElseThrow()).exists(connection))
                || !rows.newerThanTheirRows(table, List.of(change)).isEmpty();
    }

    private boolean exists(TableDefinition table, RowChange change) throws SQLException {
        List<String> key = RowLookup.keyNames(List.of(change));
        String condition =
                "EXISTS (SELECT FROM " + table.sql() + " AS o WHERE " + RowLookup.equal(table, key, key, 0) + ")";
        return !rows.matching(table, List.of(change), key, condition).isEmpty();
    }

    private static Map<String, String> parameters(RowWrite write) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < write.columns().size(); i++) {
            values.put(
                    (i + 1) + " " + write.columns().get(i), write.textValues().get(i));
        }
        return values;
    }
}
