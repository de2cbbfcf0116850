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
 * Finds the changes that a foreign key or a unique key would refuse at the moment, with one query for each constraint.
 * Finding them by trial would take two failed transactions for each change. The result only saves work: no change is
 * rejected unless the server has refused it.
 */
public final class BlockedChangeFinder {
    private static final String RULES = """
            WITH family AS (SELECT own AS id FROM to_regclass(?) AS own UNION SELECT relid FROM pg_partition_tree(to_regclass(?))),
            foreign_keys AS (SELECT * FROM pg_constraint WHERE contype = 'f' AND conparentid = 0
                             AND current_setting('session_replication_role') <> 'replica'),
            rules (kind, name, own, own_key, other, other_key) AS (
                SELECT 'PARENT', conname, conrelid, conkey, confrelid, confkey FROM foreign_keys JOIN family ON id = conrelid
                UNION ALL
                SELECT 'CHILDREN', conname, confrelid, confkey, conrelid, conkey FROM foreign_keys JOIN family ON id = confrelid
                WHERE confdeltype IN ('a', 'r')
                UNION ALL
                SELECT 'UNIQUE', relname, indrelid, columns, indrelid, columns
                FROM pg_index JOIN pg_class ON oid = indexrelid, LATERAL (SELECT (indkey::int2[])[0:indnkeyatts - 1] AS columns) AS k
                WHERE indrelid = to_regclass(?) AND indisunique AND indimmediate AND indpred IS NULL AND indexprs IS NULL)
            SELECT kind, min(name::text), (pg_identify_object('pg_class'::regclass, other, 0)).identity,
                ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = own AND attnum = ANY (own_key)
                      ORDER BY array_position(own_key, attnum)),
                ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = other AND attnum = ANY (other_key)
                      ORDER BY array_position(other_key, attnum))
            FROM rules WHERE has_table_privilege(other, 'SELECT') AND NOT row_security_active(other) GROUP BY 1, 3, 4, 5""";

    private enum Kind {
        PARENT,
        CHILDREN,
        UNIQUE
    }

    private record Rule(Kind kind, String name, String other, List<String> columns, List<String> otherColumns) {}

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

    /** Returns those of the changes that a constraint blocks, each with the reason. */
    public Map<RowChange, WaitReason> among(List<RowChange> changes) throws SQLException {
        Map<RowChange, WaitReason> blocked = new HashMap<>();
        for (List<RowChange> group : byTable(changes)) {
            TableDefinition table = definitions.of(group.get(0).table());
            for (Rule rule : rules(table)) {
                WaitReason reason = new WaitReason(reason(table, rule), rule.kind() == Kind.UNIQUE);
                lookup.newerThanTheirRows(table, refusedBy(rule, table, group))
                        .forEach(change -> blocked.put(change, reason));
            }
        }
        return blocked;
    }

    /**
     * Deletes the outdated rows of changes that wait for unique values, and returns the changes whose rows were
     * deleted. The list may have only one change for each row.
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

    private List<RowChange> refusedBy(Rule rule, TableDefinition table, List<RowChange> changes) throws SQLException {
        List<String> key = changes.get(0).keyNames();
        List<String> columns =
                Stream.concat(key.stream(), rule.columns().stream()).toList();
        if (!columns.stream().allMatch(table::has)
                || (rule.kind() == Kind.UNIQUE && rule.columns().containsAll(key))) {
            return List.of();
        }
        // OFFSET 0 keeps the planner from scanning a whole table that is being filled and has no statistics yet.
        String exists = "EXISTS (SELECT FROM " + rule.other() + " AS o WHERE "
                + RowLookup.equal(table, rule.columns(), rule.otherColumns(), key.size());
        boolean sameTable = rule.other().equals(table.sql());
        String another = sameTable ? " AND NOT (" + RowLookup.equal(table, key, key, 0) + ")" : "";
        String condition = switch (rule.kind()) {
            case PARENT -> "NOT " + exists + " OFFSET 0)";
            case UNIQUE -> exists + another + " OFFSET 0)";
            case CHILDREN -> exists + another + ")";
        };
        List<RowChange> affected = changes.stream()
                .filter(change -> rule.kind() == Kind.CHILDREN
                        ? change.deletion() && config.remembersDeleted()
                        : !change.deletion())
                .filter(change -> !(rule.kind() == Kind.PARENT && sameTable && refersToItself(change, rule)))
                .toList();
        return lookup.matching(table, affected, columns, condition);
    }

    private static boolean refersToItself(RowChange change, Rule rule) {
        Function<String, Optional<String>> text = name ->
                change.column(name).map(column -> String.valueOf(column.value().value()));
        return rule.columns().stream()
                .map(text)
                .toList()
                .equals(rule.otherColumns().stream().map(text).toList());
    }

    private static String reason(TableDefinition table, Rule rule) {
        return "constraint " + rule.name() + " refuses the change of table " + table.sql()
                + switch (rule.kind()) {
                    case PARENT -> ", because " + rule.other() + " lacks the row that it refers to";
                    case CHILDREN -> ", because rows of " + rule.other() + " still refer to its row";
                    case UNIQUE -> ", because another row still has the value";
                };
    }

    /** The constraints are read each time, because an operator may drop a constraint to end the wait. */
    private List<Rule> rules(TableDefinition table) throws SQLException {
        Sql.RowReader<Rule> rule = row -> new Rule(
                Kind.valueOf(row.getString(1)),
                row.getString(2),
                row.getString(3),
                Catalog.texts(row, 4),
                Catalog.texts(row, 5));
        return Sql.query(connection, RULES, rule, table.sql(), table.sql(), table.sql());
    }
}
