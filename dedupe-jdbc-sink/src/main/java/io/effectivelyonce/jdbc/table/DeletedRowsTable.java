package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * The table of deleted rows, which stores their versions so that an older event can't restore a deleted row. All
 * changes that are passed to one call must have the same table and the same key columns.
 */
public abstract class DeletedRowsTable extends PluginTable {
    protected DeletedRowsTable(Database database, TableConfig.Versioning versioning) {
        super(
                database,
                "table of deleted rows",
                versioning.deletedRowsTable(),
                unless(versioning.createsDeletedRowsTable(), TableModeOptions.GUARD_CREATE));
    }

    /**
     * Returns the names and types of the columns that the table of deleted rows must have. The first two columns are
     * its primary key.
     */
    protected abstract List<String> columns();

    /**
     * Locks the deleted versions of one target table until the transaction ends. A shared lock is enough to change
     * existing rows, or to insert rows and check the deleted versions afterwards. Deleting a row that doesn't exist
     * needs the exclusive lock, because there is no row to lock.
     */
    public abstract void lock(TableDefinition table, boolean exclusive) throws SQLException;

    /** Returns for each change the version with which its row was last deleted, if one is stored. */
    protected abstract List<OptionalLong> versions(List<EncodedChange> rows) throws SQLException;

    /** Returns the states of the rows, completed by the versions with which the rows were deleted. */
    List<RowState> withVersions(List<EncodedChange> rows, List<RowState> states) throws SQLException {
        List<OptionalLong> versions = versions(rows);
        // All spellings of a key must get the same version, because the planner keeps the state of the first one.
        Map<Long, Long> byRow = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            if (versions.get(i).isPresent()) {
                byRow.merge(states.get(i).rowNumber(), versions.get(i).getAsLong(), Math::max);
            }
        }
        return states.stream()
                .map(state ->
                        byRow.containsKey(state.rowNumber()) ? state.deletedAt(byRow.get(state.rowNumber())) : state)
                .toList();
    }

    /**
     * Returns whether another session has meanwhile deleted one of these newly inserted rows, with the same or a higher
     * version.
     */
    public boolean hasNewerDelete(List<EncodedChange> inserted) throws SQLException {
        List<OptionalLong> versions = versions(inserted);
        return IntStream.range(0, inserted.size())
                .anyMatch(i -> versions.get(i).orElse(Long.MIN_VALUE)
                        >= inserted.get(i).version().orElseThrow());
    }

    /** Stores the versions with which rows were deleted. Each row may occur only once. */
    public abstract void saveVersions(List<EncodedChange> deleted) throws SQLException;

    /**
     * Returns what an operator should do if the table has entries that won't be found after a key column has got this
     * type. Returns empty if there are none.
     *
     * @param key the names of the key columns, in their order
     */
    protected Optional<String> remedyForNewKeyType(TableDefinition table, List<String> key, String column, String type)
            throws SQLException {
        return Optional.empty();
    }

    @Override
    protected String loss() {
        return "is missing, although this consumer has written before: with an empty table, old"
                + " events could restore deleted rows. Restore the table under this name; only if the sink is new, deletes were not"
                + " enabled before, or no old event can be redelivered, create it with: " + definition();
    }

    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        String[] key = columns().stream()
                .limit(2)
                .map(column -> column.substring(0, column.indexOf(' ')))
                .toArray(String[]::new);
        Optional<String> layout = Check.first(
                () -> layoutProblem(connection, name, columns(), key),
                () -> unlessPartitioned(connection, database.durabilityProblem(connection, name)));
        return layout.isPresent()
                ? Optional.of(unlikeDefinition("has another layout: it " + layout.get()))
                : privilegeProblem(connection, name, "INSERT", "SELECT", "UPDATE");
    }
}
