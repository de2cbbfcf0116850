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
 *
 * <p>A batch compares after its write. A single event does so too, but it may have altered the table itself, as through
 * a trigger. So a difference leads to a second attempt, which compares only before its write:
 *
 * <ul>
 *   <li>If the difference persists after the rollback, it is a migration, and the table is read again.
 *   <li>Otherwise it was the event's own work, and the event commits.
 * </ul>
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

    /** Remembers whether a single event is in its second attempt. */
    private final SingleEventMigrationCheck singleEventAttempts = new SingleEventMigrationCheck();

    SchemaChangeDetector(TableModeContext context, TableDefinitions definitions, TableRestrictions restrictions) {
        this.context = context;
        this.definitions = definitions;
        this.restrictions = restrictions;
    }

    /** Returns false if {@link #read} must run before these changes are written. */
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
        Map<TableName, String> currentForSingleEvents = context.readAndRollBack(() -> querySingleEventDigests(changes));
        Map<TableName, String> currentForBatches = context.readAndRollBack(() -> queryBatchDigests(changes));
        if (context.config().replica() && !batchDigests.entrySet().containsAll(currentForBatches.entrySet())) {
            refuseCascadesAndTriggers(currentForBatches.keySet());
        }
        for (Map.Entry<TableName, String> table : currentForBatches.entrySet()) {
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

    /**
     * Tables that are configured as a replica, which is a copy of a source database's tables, could silently lose rows
     * by a cascading foreign key, or differ because of a trigger. A new session rejects these too, but a migration can
     * add one at any time.
     */
    private void refuseCascadesAndTriggers(Set<TableName> written) throws SQLException, DatabaseException {
        Optional<String> problem =
                context.readAndRollBack(() -> context.catalog().replicaProblem(context.config(), written));
        if (problem.isPresent()) {
            throw DatabaseException.configuration(problem.get());
        }
    }

    /** Requests a repeat if the second attempt of a single event finds a migration. It checks nothing otherwise. */
    void beforeWrite(List<RowChange> changes) throws DatabaseException {
        if (changes.size() != 1) {
            return;
        }
        boolean differsInSecondAttempt =
                singleEventAttempts.confirmsMigration(() -> areSingleEventDigestsCurrent(changes));
        if (differsInSecondAttempt) {
            requireNewRead(changes);
            throw new RepeatException(RepeatReason.TABLE_ALTERED);
        }
    }

    /** @throws RepeatException if a digest differs after a batch, or after the first attempt of a single event */
    void afterWrite(List<RowChange> changes) throws DatabaseException {
        if (changes.size() == 1) {
            // If this throws, the stored digests stay, so that the second attempt can compare with them.
            singleEventAttempts.afterWrite(() -> areSingleEventDigestsCurrent(changes));
        } else {
            check(changes);
        }
    }

    /** Requests a repeat if one of the changes' tables has been altered. */
    void check(List<RowChange> changes) throws DatabaseException {
        if (!areBatchDigestsCurrent(changes)) {
            requireNewRead(changes);
            throw new RepeatException(RepeatReason.TABLE_ALTERED);
        }
    }

    private boolean areBatchDigestsCurrent(List<RowChange> changes) throws DatabaseException {
        try {
            return batchDigests
                    .entrySet()
                    .containsAll(queryBatchDigests(changes).entrySet());
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "checking for altered tables", e);
        }
    }

    private boolean areSingleEventDigestsCurrent(List<RowChange> changes) throws DatabaseException {
        try {
            return singleEventDigests
                    .entrySet()
                    .containsAll(querySingleEventDigests(changes).entrySet());
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "checking for altered tables", e);
        }
    }

    private Map<TableName, String> queryBatchDigests(List<RowChange> changes) throws SQLException {
        return context.catalog().digests(tables(changes));
    }

    private Map<TableName, String> querySingleEventDigests(List<RowChange> changes) throws SQLException {
        return context.catalog().definitionDigests(tables(changes));
    }

    /** Makes {@link #areKnown} false, so that the repeat begins with {@link #read}, which replaces both digests. */
    private void requireNewRead(List<RowChange> changes) {
        batchDigests.keySet().removeAll(tables(changes));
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
