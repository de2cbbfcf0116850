package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.RowVersion;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Compares a change with the stored version of its row for the CLI, without writing, locking or altering anything.
 *
 * <p>{@code Higher} means that the change is stale, and {@code NotHigher} that there is no evidence of staleness.
 * {@code Cleared} means that the row has no usable version, and {@code MayBeDeleted} that it is missing without a
 * stored deletion.
 */
public final class RowVersionReader {
    private static final int KEYS_PER_QUERY = 500;

    private record Group(TableName table, List<String> keyNames) {}

    private final TableModeContext context;

    /** The results of the changes whose rows could be looked up. */
    private final IdentityHashMap<RowChange, RowVersion> found = new IdentityHashMap<>();

    /**
     * @param context builds table mode's parts from the connection factory for altering tables, which here always
     *     throws
     */
    public RowVersionReader(Function<ConnectionFactory, TableModeContext> context) {
        this.context = context.apply(() -> {
            throw new ConnectException("reading the versions of rows changes no table");
        });
    }

    /**
     * Returns a result for each change. A change without a table or with an invalid key has no row that it could harm.
     */
    public List<RowVersion> read(List<RowChange> changes) throws SQLException, DatabaseException {
        Map<Group, List<RowChange>> groups =
                changes.stream().collect(Collectors.groupingBy(each -> new Group(each.table(), each.keyNames())));
        for (List<RowChange> group : groups.values()) {
            // Reading a definition ends with a rollback, and so needs a transaction. The rows are read without one,
            // because the error of an invalid key would abort it.
            context.connection().setAutoCommit(false);
            Optional<TableDefinition> table = new TableDefinitions(context).existing(group.get(0));
            context.connection().setAutoCommit(true);
            for (int from = 0; table.isPresent() && from < group.size(); from += KEYS_PER_QUERY) {
                readValid(table.get(), group.subList(from, Math.min(from + KEYS_PER_QUERY, group.size())));
            }
        }
        return changes.stream()
                .map(change -> found.getOrDefault(change, new RowVersion.NotHigher()))
                .toList();
    }

    /** One invalid key fails the whole query, so the changes are then halved until that key is alone. */
    private void readValid(TableDefinition table, List<RowChange> changes) throws SQLException {
        if (!tryToRead(table, changes) && changes.size() > 1) {
            readValid(table, changes.subList(0, changes.size() / 2));
            readValid(table, changes.subList(changes.size() / 2, changes.size()));
        }
    }

    private boolean tryToRead(TableDefinition table, List<RowChange> changes) throws SQLException {
        try {
            List<EncodedChange> keys = new ArrayList<>();
            changes.forEach(change ->
                    keys.add(EncodedChange.keyOf(change, table, context.config().encoder())));
            context.lookForDeletedRows(List.of(changes.get(0).table()));
            List<RowState> rows = readStates(keys);
            for (int i = 0; i < changes.size(); i++) {
                found.put(changes.get(i), versionOf(keys.get(i), rows.get(i)));
            }
            return true;
        } catch (RecordException invalidKey) {
            return false;
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(context.kind(), e).kind() != DatabaseException.Kind.RECORD) {
                throw e;
            }
            return false;
        }
    }

    /** Before a task has first started, the table of deleted rows doesn't exist. */
    private List<RowState> readStates(List<EncodedChange> keys) throws SQLException {
        boolean remembersDeletes = context.deletedRowsInUse().isPresent()
                && context.deletedRows().get().exists(context.connection());
        return remembersDeletes
                ? context.states(keys, /* lock= */ false)
                : context.rows().read(keys, /* lock= */ false);
    }

    private RowVersion versionOf(EncodedChange key, RowState row) {
        if (WritePlanner.outcomeIfLate(context.config(), key, row).equals(Optional.of(Outcome.STALE))
                && !WritePlanner.hasCoarserUnit(key, row)) {
            return new RowVersion.Higher(row.highestVersion().orElseThrow());
        }
        if (row.exists()) {
            // No record has a null or negative version, so such a version doesn't show whether the record was written.
            return row.version().orElse(-1) < 0 ? new RowVersion.Cleared() : new RowVersion.NotHigher();
        }
        // A missing row without a stored deletion may have been deleted by another sink after this record.
        return context.config().deletes().isPresent() && row.deletedVersion().isEmpty() && !key.deletion()
                ? new RowVersion.MayBeDeleted()
                : new RowVersion.NotHigher();
    }
}
