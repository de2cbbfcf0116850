package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Stores the versions of deleted rows, so that an older event can't restore one. A version is no longer needed once no older event can
 * arrive. The changes of a call have one table and the same key columns.
 */
public abstract class DeletedRowsTable {
    protected final TableName name;
    private final boolean create;
    private final TableCatalog catalog;

    protected DeletedRowsTable(TableCatalog catalog, TableConfig.Guard guard) {
        this.name = guard.table();
        this.create = guard.create();
        this.catalog = catalog;
    }

    /** The table's definition, as an administrator would type it. */
    protected abstract String definition();

    /** Whether the existing table has the columns and the key of the definition. */
    protected abstract boolean hasLayout() throws SQLException;

    /**
     * Takes a lock for a table until the transaction ends. Transactions that lock existing rows, or insert rows and then check the versions
     * of deleted ones, can share it. One that deletes a missing row can't lock that row, so it needs the exclusive lock.
     */
    public abstract void lock(TableDefinition table, boolean exclusive) throws SQLException;

    /** Adds to the states of rows the versions with which they were deleted. */
    public abstract void readVersions(List<EncodedChange> rows, List<RowState> states) throws SQLException;

    /** Whether another session has deleted one of these newly inserted rows in the meantime, with the same or a higher version. */
    public abstract boolean hasNewerDelete(List<EncodedChange> inserted) throws SQLException;

    /** Stores the versions with which rows were deleted. Each row may occur only once. */
    public abstract void saveVersions(List<EncodedChange> deleted) throws SQLException;

    /**
     * Why a missing table must not be replaced by an empty one; empty if it exists, or if nothing was written before.
     *
     * @param writtenBefore whether the consumer has written before; checked before this call, as another task may be creating the table
     */
    Optional<String> lossProblem(boolean writtenBefore) throws SQLException {
        return writtenBefore && !exists()
                ? Optional.of("guard table " + name
                        + " is missing, although this consumer has written before: with an empty table, old"
                        + " events could restore deleted rows. Restore the table under this name; only if deletes were not"
                        + " enabled before, or no old event can be redelivered, create it with: " + definition())
                : Optional.empty();
    }

    /** Why the table can't be used; empty if it can, or if it can be created. */
    Optional<String> problem() throws SQLException {
        if (!exists()) {
            return (create
                            ? catalog.reasonNotCreatable(name)
                            : Optional.of(TableModeOptions.GUARD_CREATE + " is false"))
                    .map(reason -> "guard table " + name + " does not exist and " + reason + "; create it with: "
                            + definition());
        }
        if (!hasLayout()) {
            return Optional.of("guard table " + name + " has another layout; expected: " + definition());
        }
        for (String privilege : List.of("SELECT", "INSERT", "UPDATE")) {
            if (!catalog.isGranted(privilege, name)) {
                return Optional.of("the role needs SELECT, INSERT and UPDATE on guard table " + name);
            }
        }
        return Optional.empty();
    }

    boolean exists() throws SQLException {
        return catalog.exists(name);
    }

    TableName name() {
        return name;
    }

    boolean mayCreate() {
        return create;
    }
}
