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
 *
 * <p>{@link #read} stores the digests between transactions. A transaction then calls {@link #beforeWrite} and
 * {@link #afterWrite} around its writes, and is repeated if a digest differs.
 */
final class SchemaChangeDetector {

    private final TableModeContext context;
    private final TableDefinitions definitions;

    /** The digests that a batch compares. They also cover what decides how rows may be batched, such as triggers. */
    private final Map<TableName, String> batchDigests = new HashMap<>();

    /** The digests that a single event compares. They cover only what the write of one row depends on. */
    private final Map<TableName, String> singleEventDigests = new HashMap<>();

    /** For each table, the columns as this session has first seen them. */
    private final Map<TableName, Map<String, ColumnShape>> firstColumns = new HashMap<>();

    private final TableRestrictions restrictions;

    /**
     * Compares after the write of a single event, and requests a repeat if a digest differs. The event itself may have
     * altered the table, so the repeat compares before its write: only a difference that has outlasted the rollback is
     * a migration.
     */
    private final SingleEventMigrationCheck singleEvents = new SingleEventMigrationCheck();

    SchemaChangeDetector(TableModeContext context, TableDefinitions definitions, TableRestrictions restrictions) {
        this.context = context;
        this.definitions = definitions;
        this.restrictions = restrictions;
    }

    boolean areKnown(List<RowChange> changes) {
        return batchDigests.keySet().containsAll(tables(changes));
    }

    /**
     * Reads the digests of the changes' tables, and rereads each definition whose digest is new. Must be called between
     * transactions.
     */
    void read(List<RowChange> changes) throws SQLException, DatabaseException {
        // The digests for single events are read first. After a migration between the two queries they are then
        // outdated, and so cause a repeat.
        Map<TableName, String> currentForSingleEvents =
                context.readAndRollBack(() -> context.catalog().definitionDigests(tables(changes)));
        Map<TableName, String> current =
                context.readAndRollBack(() -> context.catalog().digests(tables(changes)));
        if (context.config().replica() && !batchDigests.entrySet().containsAll(current.entrySet())) {
            refuseCascadesOfReplica();
        }
        for (Map.Entry<TableName, String> table : current.entrySet()) {
            if (!table.getValue().equals(batchDigests.get(table.getKey()))) {
                definitions.reread(table.getKey());
                reconnectIfTypeChanged(table.getKey());
                restrictions.forget(table.getKey());
                batchDigests.put(table.getKey(), table.getValue());
            }
        }
        singleEventDigests.putAll(currentForSingleEvents);
    }

    /**
     * PostgreSQL compiles a trigger's function once for each session, so the function would go on rounding its values
     * to a column's old type.
     */
    private void reconnectIfTypeChanged(TableName table) throws RepeatException {
        TableDefinition definition = definitions.of(table);
        if (context.kind() != DatabaseKind.POSTGRES || definition == null) {
            return;
        }
        Map<String, ColumnShape> first = firstColumns.computeIfAbsent(table, name -> new HashMap<>());
        definition.columns().forEach(first::putIfAbsent);
        if (!first.entrySet().containsAll(definition.columns().entrySet())) {
            Sql.closeQuietly(context.connection());
            throw new RepeatException(RepeatReason.COLUMN_TYPE_CHANGED, table.toString());
        }
    }

    /** A new session refuses such cascades too, but a migration can add one at any time. */
    private void refuseCascadesOfReplica() throws SQLException, DatabaseException {
        Optional<String> problem =
                context.readAndRollBack(() -> context.catalog().replicaProblem(context.config()));
        if (problem.isPresent()) {
            throw DatabaseException.configuration(problem.get());
        }
    }

    /**
     * Requests a repeat if a single event has found a different digest before, and the difference has outlasted its
     * rollback.
     */
    void beforeWrite(List<RowChange> changes) throws DatabaseException {
        if (changes.size() == 1 && singleEvents.confirmsMigration(() -> areSingleEventDigestsCurrent(changes))) {
            throw forgetAndRepeat(changes);
        }
    }

    void afterWrite(List<RowChange> changes) throws DatabaseException {
        if (changes.size() == 1) {
            singleEvents.afterWrite(() -> areSingleEventDigestsCurrent(changes));
        } else {
            check(changes);
        }
    }

    /** Requests a repeat if one of the changes' tables has been altered. */
    void check(List<RowChange> changes) throws DatabaseException {
        if (!areBatchDigestsCurrent(changes)) {
            throw forgetAndRepeat(changes);
        }
    }

    private boolean areBatchDigestsCurrent(List<RowChange> changes) throws DatabaseException {
        try {
            return batchDigests
                    .entrySet()
                    .containsAll(context.catalog().digests(tables(changes)).entrySet());
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "looking for altered tables", e);
        }
    }

    private boolean areSingleEventDigestsCurrent(List<RowChange> changes) throws DatabaseException {
        try {
            return singleEventDigests
                    .entrySet()
                    .containsAll(
                            context.catalog().definitionDigests(tables(changes)).entrySet());
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "looking for altered tables", e);
        }
    }

    private RepeatException forgetAndRepeat(List<RowChange> changes) {
        batchDigests.keySet().removeAll(tables(changes));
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
