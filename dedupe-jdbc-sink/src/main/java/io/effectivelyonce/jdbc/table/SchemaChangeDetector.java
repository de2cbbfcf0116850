package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.repeat.SingleEventMigrationCheck;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Detects altered tables by a digest of each definition, so that no transaction commits whose statements were built
 * from an outdated definition.
 */
final class SchemaChangeDetector {

    private final TableModeContext access;
    private final TableDefinitions definitions;
    private final Map<TableName, String> digests = new HashMap<>();
    private final Map<TableName, String> definitionDigests = new HashMap<>();
    private final Map<TableName, Map<String, ColumnShape>> firstColumns = new HashMap<>();
    private final TableRestrictions restrictions;
    private final SingleEventMigrationCheck singleEvents = new SingleEventMigrationCheck();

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
        // These are read first, so that a migration between the two queries leaves them outdated.
        Map<TableName, String> ofDefinitions =
                access.readAndRollBack(() -> access.catalog().definitionDigests(tables(changes)));
        Map<TableName, String> current =
                access.readAndRollBack(() -> access.catalog().digests(tables(changes)));
        if (access.config().replica() && !digests.entrySet().containsAll(current.entrySet())) {
            refuseCascadesOfReplica();
        }
        for (Map.Entry<TableName, String> table : current.entrySet()) {
            if (!table.getValue().equals(digests.get(table.getKey()))) {
                definitions.hasChangedSinceRead(table.getKey());
                reconnectIfTypeChanged(table.getKey());
                restrictions.forget(table.getKey());
                digests.put(table.getKey(), table.getValue());
            }
        }
        definitionDigests.putAll(ofDefinitions);
    }

    /**
     * PostgreSQL compiles a trigger's function once for each session, so the function would go on rounding its values
     * to a column's old type.
     */
    private void reconnectIfTypeChanged(TableName table) throws RepeatException {
        TableDefinition definition = definitions.of(table);
        if (access.kind() != DatabaseKind.POSTGRES || definition == null) {
            return;
        }
        Map<String, ColumnShape> first = firstColumns.computeIfAbsent(table, name -> new HashMap<>());
        definition.columns().forEach(first::putIfAbsent);
        if (!first.entrySet().containsAll(definition.columns().entrySet())) {
            Sql.closeQuietly(access.connection());
            throw new RepeatException(RepeatReason.COLUMN_TYPE_CHANGED, table.toString());
        }
    }

    /** A new session refuses such cascades too, but a migration can add one at any time. */
    private void refuseCascadesOfReplica() throws SQLException, DatabaseException {
        Optional<String> problem = access.readAndRollBack(() -> access.catalog().replicaProblem(access.config()));
        if (problem.isPresent()) {
            throw DatabaseException.configuration(problem.get());
        }
    }

    void beforeWrite(List<RowChange> changes) throws DatabaseException {
        if (changes.size() == 1 && singleEvents.confirmsMigration(() -> areDefinitionsCurrent(changes))) {
            throw readAgain(changes);
        }
    }

    void afterWrite(List<RowChange> changes) throws DatabaseException {
        if (changes.size() == 1) {
            singleEvents.afterWrite(() -> areDefinitionsCurrent(changes));
        } else {
            check(changes);
        }
    }

    /** Requests a repeat if one of the changes' tables has been altered. */
    void check(List<RowChange> changes) throws DatabaseException {
        if (!areCurrent(changes)) {
            throw readAgain(changes);
        }
    }

    private boolean areCurrent(List<RowChange> changes) throws DatabaseException {
        try {
            return digests.entrySet()
                    .containsAll(access.catalog().digests(tables(changes)).entrySet());
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(access.kind(), "looking for altered tables", e);
        }
    }

    private boolean areDefinitionsCurrent(List<RowChange> changes) throws DatabaseException {
        try {
            return definitionDigests
                    .entrySet()
                    .containsAll(
                            access.catalog().definitionDigests(tables(changes)).entrySet());
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(access.kind(), "looking for altered tables", e);
        }
    }

    private RepeatException readAgain(List<RowChange> changes) {
        digests.keySet().removeAll(tables(changes));
        return new RepeatException(RepeatReason.TABLE_ALTERED);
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
