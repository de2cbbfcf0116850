package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.row.RowChange;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Detects altered tables by a digest of each definition, so that no batch commits whose statements were built from an
 * outdated definition.
 */
final class SchemaChangeDetector {

    private final TableModeContext access;
    private final TableDefinitions definitions;
    private final Map<TableName, String> digests = new HashMap<>();
    private final TableRestrictions restrictions;

    SchemaChangeDetector(TableModeContext access, TableDefinitions definitions, TableRestrictions restrictions) {
        this.access = access;
        this.definitions = definitions;
        this.restrictions = restrictions;
    }

    boolean areKnown(List<RowChange> changes) {
        return digests.keySet().containsAll(tables(changes));
    }

    /**
     * Reads the digests of the changes' tables, and rereads each definition whose digest is new. Must be called between
     * transactions.
     */
    void read(List<RowChange> changes) throws SQLException, DatabaseException {
        Map<TableName, String> current =
                access.readAndRollBack(() -> access.catalog().digests(tables(changes)));
        for (Map.Entry<TableName, String> table : current.entrySet()) {
            if (!table.getValue().equals(digests.get(table.getKey()))) {
                definitions.hasChangedSinceRead(table.getKey());
                restrictions.forget(table.getKey());
                digests.put(table.getKey(), table.getValue());
            }
        }
    }

    /**
     * Compares the digests again after the changes were written.
     *
     * @throws DatabaseException a conflict, if one of the tables has been altered
     */
    void check(List<RowChange> changes) throws SQLException, DatabaseException {
        Map<TableName, String> current = access.catalog().digests(tables(changes));
        if (!digests.entrySet().containsAll(current.entrySet())) {
            digests.keySet().removeAll(current.keySet());
            throw new RepeatException(RepeatReason.TABLE_ALTERED);
        }
    }

    private static Set<TableName> tables(List<RowChange> changes) {
        Set<TableName> tables = new HashSet<>();
        TableName last = null;
        for (RowChange change : changes) {
            // Comparing names is cheaper than hashing them, and most changes have the same table as the previous
            // change.
            if (!change.table().equals(last)) {
                last = change.table();
                tables.add(last);
            }
        }
        return tables;
    }
}
