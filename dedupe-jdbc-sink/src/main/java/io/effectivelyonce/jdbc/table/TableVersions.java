package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.postgres.statement.CatalogVersion;
import io.effectivelyonce.jdbc.row.RowChange;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Remembers the {@link CatalogVersion} of each table, so that no batch commits that was combined by an outdated definition. */
final class TableVersions {
    private final Connection connection;
    private final TableDefinitions definitions;
    private final Map<TableName, String> digests = new HashMap<>();

    TableVersions(Connection connection, TableDefinitions definitions) {
        this.connection = connection;
        this.definitions = definitions;
    }

    boolean areKnown(List<RowChange> changes) {
        return digests.keySet().containsAll(tables(changes));
    }

    /** Reads the versions, and then the definitions that may be older. Must be called between transactions. */
    void read(List<RowChange> changes) throws SQLException, DatabaseException {
        Map<TableName, String> current;
        try {
            current = current(changes);
        } finally {
            connection.rollback();
        }
        for (Map.Entry<TableName, String> table : current.entrySet()) {
            if (!table.getValue().equals(digests.get(table.getKey()))) {
                definitions.hasChangedSinceRead(table.getKey());
                digests.put(table.getKey(), table.getValue());
            }
        }
    }

    /**
     * Checks the tables after the changes were written.
     *
     * @throws DatabaseException a conflict, if one has been altered
     */
    void check(List<RowChange> changes) throws SQLException, DatabaseException {
        Map<TableName, String> current = current(changes);
        if (!digests.entrySet().containsAll(current.entrySet())) {
            digests.keySet().removeAll(current.keySet());
            throw DatabaseException.conflict("the table was altered in the meantime");
        }
    }

    private Map<TableName, String> current(List<RowChange> changes) throws SQLException {
        Set<TableName> tables = tables(changes);
        CatalogVersion version = CatalogVersion.read(
                connection, tables.stream().map(TableName::sql).collect(Collectors.toSet()), List.of());
        return tables.stream()
                .collect(Collectors.toMap(
                        table -> table, table -> version.digests().get(table.sql())));
    }

    private static Set<TableName> tables(List<RowChange> changes) {
        Set<TableName> tables = new HashSet<>();
        TableName last = null;
        for (RowChange change : changes) {
            // comparing is cheaper than hashing, and most changes have the table of the one before
            if (!change.table().equals(last)) {
                last = change.table();
                tables.add(last);
            }
        }
        return tables;
    }
}
