package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinitions;
import io.effectivelyonce.jdbc.table.WaitReason;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the changes that a foreign key or a unique key would reject at the moment, with one query for each constraint.
 * Finding them by trial and error would take two failed transactions for each change. The result only saves work: no
 * change is rejected unless the server has rejected it.
 */
public final class BlockedChangeFinder {
    /**
     * Selects the constraints of a table and its partitions, as far as the role may read all rows of the other table.
     * All three parameters are the table's name. The five columns are the components of {@link Constraint}, in their
     * order.
     *
     * <p>{@code conparentid = 0} leaves out the copies of a foreign key in partitions, and the replication role
     * "replica" turns foreign keys off. The delete types 'a' and 'r' are NO ACTION and RESTRICT. The slice of
     * {@code indkey} leaves out the INCLUDE columns of an index.
     */
    private static final String CONSTRAINTS = """
            WITH family AS (SELECT target AS id FROM to_regclass(?) AS target UNION SELECT relid FROM pg_partition_tree(to_regclass(?))),
            foreign_keys AS (SELECT * FROM pg_constraint WHERE contype = 'f' AND conparentid = 0
                             AND current_setting('session_replication_role') <> 'replica'),
            rules (kind, name, target, target_key, other, other_key) AS (
                SELECT 'PARENT', conname, conrelid, conkey, confrelid, confkey FROM foreign_keys JOIN family ON id = conrelid
                UNION ALL
                SELECT 'CHILDREN', conname, confrelid, confkey, conrelid, conkey FROM foreign_keys JOIN family ON id = confrelid
                WHERE confdeltype IN ('a', 'r')
                UNION ALL
                SELECT 'UNIQUE', relname, indrelid, columns, indrelid, columns
                FROM pg_index JOIN pg_class ON oid = indexrelid, LATERAL (SELECT (indkey::int2[])[0:indnkeyatts - 1] AS columns) AS k
                WHERE indrelid = to_regclass(?) AND indisunique AND indimmediate AND indpred IS NULL AND indexprs IS NULL)
            SELECT kind, min(name::text), (pg_identify_object('pg_class'::regclass, other, 0)).identity,
                ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = target AND attnum = ANY (target_key)
                      ORDER BY array_position(target_key, attnum)),
                ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = other AND attnum = ANY (other_key)
                      ORDER BY array_position(other_key, attnum))
            FROM rules WHERE has_table_privilege(other, 'SELECT') AND NOT row_security_active(other) GROUP BY 1, 3, 4, 5""";

    private enum Kind {
        /** A foreign key of the table, which blocks a write until the row that it refers to exists. */
        PARENT,
        /** A foreign key to the table with NO ACTION or RESTRICT, which blocks a delete while rows refer to the row. */
        CHILDREN,
        /** A unique index, which blocks a write while another row has the value. */
        UNIQUE
    }

    /**
     * A constraint that compares columns of the written table with columns of another table.
     *
     * @param otherTable the name in SQL of the table at the other end; for a unique index, the written table itself
     */
    private record Constraint(
            Kind kind, String name, String otherTable, List<String> columns, List<String> otherColumns) {}

    private final Connection connection;
    private final TableDefinitions definitions;
    private final TableConfig config;
    private final RowLookup lookup;

    public BlockedChangeFinder(Connection connection, TableDefinitions definitions, TableConfig config) {
        this.connection = connection;
        this.definitions = definitions;
        this.config = config;
        this.lookup = new RowLookup(connection, config);
    }

    /** Returns those of the changes that a constraint blocks, each with the reason. A stale change is never blocked. */
    public Map<RowChange, WaitReason> among(List<RowChange> changes) throws SQLException {
        Map<RowChange, WaitReason> blocked = new HashMap<>();
        for (List<RowChange> group : byTable(changes)) {
            TableDefinition table = definitions.of(group.get(0).table());
            for (Constraint constraint : constraints(table)) {
                WaitReason reason = new WaitReason(reason(table, constraint), constraint.kind() == Kind.UNIQUE);
                lookup.newerThanTheirRows(table, blockedBy(constraint, table, group))
                        .forEach(change -> blocked.put(change, reason));
            }
        }
        return blocked;
    }

    /**
     * Deletes the rows whose next changes wait for unique values, so that their old values become free, as two rows
     * need that swap values. The changes insert the rows again later. Returns the changes whose rows were deleted. The
     * list may have only one change for each row.
     */
    public List<RowChange> removeOutdated(List<RowChange> changes) throws SQLException, DatabaseException {
        List<RowChange> removed = new ArrayList<>();
        for (List<RowChange> group : byTable(changes)) {
            removed.addAll(new UniqueValueReleaser(connection, config)
                    .remove(definitions.of(group.get(0).table()), group));
        }
        return removed;
    }

    private Collection<List<RowChange>> byTable(List<RowChange> changes) {
        return changes.stream()
                .filter(definitions::isPrepared)
                .collect(Collectors.groupingBy(change -> List.of(change.table(), change.keyNames())))
                .values();
    }

    private List<RowChange> blockedBy(Constraint constraint, TableDefinition table, List<RowChange> changes)
            throws SQLException {
        List<String> key = changes.get(0).keyNames();
        List<String> columns =
                Stream.concat(key.stream(), constraint.columns().stream()).toList();
        // A unique index that includes the whole key can match only the changed row itself.
        if (!columns.stream().allMatch(table::has)
                || (constraint.kind() == Kind.UNIQUE && constraint.columns().containsAll(key))) {
            return List.of();
        }
        boolean sameTable = constraint.otherTable().equals(table.sql());
        String condition = blockingCondition(constraint, table, key, sameTable);
        // Children can block only a delete, and remembersDeleted() says that deletes have versions and really remove
        // rows.
        List<RowChange> affected = changes.stream()
                .filter(change -> constraint.kind() == Kind.CHILDREN
                        ? change.deletion() && config.remembersDeleted()
                        : !change.deletion())
                .filter(change ->
                        !(constraint.kind() == Kind.PARENT && sameTable && refersToItself(change, constraint)))
                .toList();
        return lookup.matching(table, affected, columns, condition);
    }

    /**
     * Returns the SQL condition under which the constraint blocks a change. It names a row of the other table
     * {@code o}, and takes the change's key and then its values for the constraint's columns as {@code s.c0},
     * {@code s.c1} and so on.
     */
    private static String blockingCondition(
            Constraint constraint, TableDefinition table, List<String> key, boolean sameTable) {
        String rowsWithValues = "SELECT FROM " + constraint.otherTable() + " AS o WHERE "
                + RowLookup.equal(table, constraint.columns(), constraint.otherColumns(), key.size());
        String exceptChangedRow = sameTable ? " AND NOT (" + RowLookup.equal(table, key, key, 0) + ")" : "";
        // OFFSET 0 keeps the planner from scanning a whole table that is being filled and has no statistics yet.
        return switch (constraint.kind()) {
            case PARENT -> "NOT EXISTS (" + rowsWithValues + " OFFSET 0)";
            case UNIQUE -> "EXISTS (" + rowsWithValues + exceptChangedRow + " OFFSET 0)";
            case CHILDREN -> "EXISTS (" + rowsWithValues + exceptChangedRow + ")";
        };
    }

    private static boolean refersToItself(RowChange change, Constraint constraint) {
        Function<String, Optional<String>> text = name ->
                change.column(name).map(column -> String.valueOf(column.value().value()));
        return constraint.columns().stream()
                .map(text)
                .toList()
                .equals(constraint.otherColumns().stream().map(text).toList());
    }

    private static String reason(TableDefinition table, Constraint constraint) {
        return "constraint " + constraint.name() + " rejects the change of table " + table.sql()
                + switch (constraint.kind()) {
                    case PARENT -> ", because " + constraint.otherTable() + " lacks the row that it refers to";
                    case CHILDREN -> ", because rows of " + constraint.otherTable() + " still refer to its row";
                    case UNIQUE -> ", because another row still has the value";
                };
    }

    /** The constraints are read each time, because an operator may drop a constraint to end the wait. */
    private List<Constraint> constraints(TableDefinition table) throws SQLException {
        Sql.RowReader<Constraint> reader = row -> new Constraint(
                Kind.valueOf(row.getString(1)),
                row.getString(2),
                row.getString(3),
                Catalog.texts(row, 4),
                Catalog.texts(row, 5));
        return Sql.query(connection, CONSTRAINTS, reader, table.sql(), table.sql(), table.sql());
    }
}
