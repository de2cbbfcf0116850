package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.DeletedRowsTable;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.WritePlanner;
import io.effectivelyonce.postgres.PostgresTableDescription;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Deletes a row of a CDC replica while its next change waits for a unique value, so that the row's old unique values
 * become free. Two rows that swap values may belong to different tasks, so no single transaction could write both. The
 * change stays pending and inserts the row again, also after a crash.
 */
final class UniqueValueReleaser {
    /**
     * Finds the rules and triggers that a DELETE would fire (bit 8 of {@code tgtype}), including those of foreign keys.
     */
    private static final String DELETE_HAS_EFFECTS = """
            SELECT FROM to_regclass(?) AS target JOIN pg_class c ON c.oid = target OR c.oid IN (SELECT relid FROM pg_partition_tree(target))
            WHERE relhasrules OR EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgtype & 8 <> 0 AND tgenabled::text
                IN ('A', CASE current_setting('session_replication_role') WHEN 'replica' THEN 'R' ELSE 'O' END))""";

    private final Connection connection;
    private final TableConfig config;
    private final TableConfig.Versioning versioning;

    UniqueValueReleaser(Connection connection, TableConfig config) {
        this.connection = connection;
        this.config = config;
        this.versioning = config.versioning().orElseThrow();
    }

    /**
     * Deletes a row only if its pending change restores all of its columns, and only if the DELETE affects no other
     * row.
     *
     * @param changes at most one change for each row, all with the same key columns
     * @return the changes whose rows were deleted
     */
    List<RowChange> remove(TableDefinition table, List<RowChange> changes) throws SQLException, DatabaseException {
        List<RowChange> found = new RowLookup(connection, config).withOlderRows(table, changes);
        if (found.isEmpty() || deleteHasEffects(table)) {
            return List.of();
        }
        DeletedRowsTable deletedRows =
                new PostgresDeletedRowsTable(connection, config, new LockTimeout(connection, false));
        deletedRows.lock(table, /* exclusive= */ false);
        List<String> stored = storedColumns(table);
        List<RowChange> outdated = found.stream()
                .filter(change -> change.columnNames().containsAll(stored))
                .toList();
        if (!outdated.isEmpty()) {
            List<EncodedChange> deletions = deletions(table, outdated);
            List<WritePlanner.Step> steps = new ArrayList<>();
            deletions.forEach(new WritePlanner(config, steps)::addWithoutState);
            new RowWriter(connection, any -> RowBatching.UNKNOWN, new RowSqlBuilder(Optional.of(versioning.column())))
                    .write(steps, /* locked= */ false);
            deletedRows.saveVersions(deletions);
        }
        return outdated;
    }

    /**
     * Each deletion is one version below its pending change, so that earlier changes stay stale and the pending change
     * is still applied.
     */
    private List<EncodedChange> deletions(TableDefinition table, List<RowChange> changes) {
        return changes.stream()
                .map(change -> change.asDeletion(change.version().orElseThrow() - 1))
                .map(deletion -> EncodedChange.keyOf(deletion, table, config.encoder()))
                .toList();
    }

    /** The columns are read each time, because the table may have gained a column since its definition was cached. */
    private List<String> storedColumns(TableDefinition table) throws SQLException {
        return new PostgresTableDescription(connection, table.sql())
                .columns().stream()
                        .filter(column -> !column.generated() && !column.name().equals(versioning.column()))
                        .map(PostgresTableDescription.Column::name)
                        .toList();
    }

    private boolean deleteHasEffects(TableDefinition table) throws SQLException {
        return !Sql.texts(connection, DELETE_HAS_EFFECTS, table.sql()).isEmpty();
    }
}
