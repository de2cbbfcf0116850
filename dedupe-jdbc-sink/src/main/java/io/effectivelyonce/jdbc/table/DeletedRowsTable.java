package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The table of deleted rows, which stores their versions so that an older event can't restore a deleted row. All
 * changes that are passed to one call must have the same table and the same key columns.
 */
public abstract class DeletedRowsTable extends PluginTable {
    /** As a further value after a row's key, this marks the entry for the row's last skipped update. */
    private static final String SKIPPED_UPDATE = "-1";

    /** What a sink that stores no versions here knows about the table. */
    private enum Presence {
        MISSING,
        USABLE,
        OTHER_LAYOUT
    }

    private final String versionColumn;
    private Presence presence;

    protected DeletedRowsTable(Database database, TableConfig config) {
        this(database, config.versioning().orElseThrow(), config.remembersDeleted());
    }

    private DeletedRowsTable(Database database, TableConfig.Versioning versioning, boolean required) {
        super(
                database,
                "table of deleted rows",
                versioning.deletedRowsTable(),
                unless(versioning.createsDeletedRowsTable(), TableModeOptions.GUARD_CREATE));
        this.versionColumn = versioning.column();
        this.presence = required ? Presence.USABLE : Presence.MISSING;
    }

    /**
     * Returns whether the sink asks this table. One without hard deletes does so once {@link #lookFor} has found it.
     */
    public boolean isInUse() {
        return presence == Presence.USABLE;
    }

    /** Returns whether another sink has created the table since {@link #lookFor} has missed it. */
    boolean hasAppeared(Connection connection, Collection<TableName> targets) throws SQLException {
        return presence == Presence.MISSING && exists(connection) && mayConcern(targets);
    }

    /** Returns false if the role may not read the table, and no sink that writes it can delete from these tables. */
    protected boolean mayConcern(Collection<TableName> targets) throws SQLException {
        return true;
    }

    /**
     * Begins to use the table if another sink has created it, and returns the problem if the role may not. A table of
     * this name with another layout is the user's own, and is left alone.
     */
    public Optional<String> lookFor(Connection connection, Collection<TableName> targets) throws SQLException {
        if (!hasAppeared(connection, targets)) {
            return Optional.empty();
        }
        // MySQL hides the columns from a user who may neither read nor write them.
        if (!database.columns(connection, name).isEmpty()
                && layoutProblem(connection).isPresent()) {
            presence = Presence.OTHER_LAYOUT;
            return Optional.empty();
        }
        Optional<String> problem = privilegeProblem(connection, name, privilegesToRead());
        presence = problem.isEmpty() ? Presence.USABLE : Presence.MISSING;
        return problem.map(
                lack -> "a sink with versions must not restore a row that another sink has deleted, but " + lack);
    }

    /** Returns the privileges that {@link #lock} and {@link #versions} need. */
    protected String[] privilegesToRead() {
        return new String[] {"SELECT"};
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
     *
     * @throws RecordException if one of the inserts comes after a later update of its row was skipped
     */
    public boolean hasNewerDelete(List<EncodedChange> inserted) throws SQLException {
        List<OptionalLong> versions = versions(inserted);
        List<EncodedChange> insertedAgain = new ArrayList<>();
        for (int i = 0; i < inserted.size(); i++) {
            if (versions.get(i).isPresent()) {
                if (versions.get(i).getAsLong() >= inserted.get(i).version().orElseThrow()) {
                    return true;
                }
                insertedAgain.add(inserted.get(i));
            }
        }
        if (!insertedAgain.isEmpty()) {
            refuseIfUpdateWasSkipped(insertedAgain);
        }
        return false;
    }

    /** Stores the versions of updates that {@link WritePlanner#skippedUpdates} has. Each row may occur only once. */
    void saveSkippedUpdates(List<EncodedChange> updates) throws SQLException {
        saveVersions(asSkippedUpdates(updates));
    }

    /** Rejects to insert deleted rows again in a state that a skipped update has already replaced at the source. */
    protected void refuseIfUpdateWasSkipped(List<EncodedChange> inserts) throws SQLException {
        List<OptionalLong> skipped = versions(asSkippedUpdates(inserts));
        for (int i = 0; i < inserts.size(); i++) {
            if (skipped.get(i).isPresent()) {
                WritePlanner.refuseIfOlder(inserts.get(i), skipped.get(i).getAsLong());
            }
        }
    }

    private List<EncodedChange> asSkippedUpdates(List<EncodedChange> rows) {
        return rows.stream()
                .map(row -> row.withLongerKey(versionColumn, SKIPPED_UPDATE))
                .toList();
    }

    /** Stores the versions with which rows were deleted. Each row may occur only once. */
    public abstract void saveVersions(List<EncodedChange> deleted) throws SQLException;

    /**
     * Returns what an operator should do if the table has entries that won't be found after a key column has got this
     * type. Returns empty if there are none.
     *
     * @param key the names of the key columns, in their order
     */
    protected Optional<String> fixForNewKeyType(TableDefinition table, List<String> key, String column, String type)
            throws SQLException {
        return Optional.empty();
    }

    @Override
    protected String loss() {
        return "is missing, although this consumer has written before: with an empty table, stale events could"
                + " restore deleted rows. Restore the table under this name; only if no stale event can be"
                + " redelivered, create it with: "
                + definition();
    }

    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        Optional<String> layout = layoutProblem(connection);
        return layout.isPresent()
                ? Optional.of(unlikeDefinition("has another layout: it " + layout.get()))
                : privilegeProblem(connection, name, "INSERT", "SELECT", "UPDATE");
    }

    private Optional<String> layoutProblem(Connection connection) throws SQLException {
        String[] key = columns().stream()
                .limit(2)
                .map(column -> column.substring(0, column.indexOf(' ')))
                .toArray(String[]::new);
        return layoutProblem(connection, name, columns(), key);
    }
}
