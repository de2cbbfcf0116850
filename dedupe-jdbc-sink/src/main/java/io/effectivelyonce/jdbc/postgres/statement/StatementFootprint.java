package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.sql.Expression;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Describes everything that an execution of a statement can read or change: rows of one table, the keys that those rows
 * refer to, sequences and the clock. Executions are combined or reordered only if this is known for their statement.
 *
 * @param types the types of the statement's parameters
 * @param inserted the values of an INSERT by column, in the statement's order
 * @param orderSources the sequences from which the statement takes values, and the clock if the statement reads it.
 *     Their values reveal the order of executions.
 */
record StatementFootprint(
        TableStatement statement,
        TargetTable table,
        List<PostgresType> types,
        Map<String, Expression> inserted,
        Set<String> orderSources) {
    static final Set<String> SYSTEM_COLUMNS = Set.of("ctid", "xmin", "xmax", "cmin", "cmax");

    /** Determines the footprint from the catalog, and throws if the statement could read or change anything else. */
    static StatementFootprint of(
            CatalogCache catalog, TableStatement statement, TargetTable table, List<PostgresType> types)
            throws SQLException, NotCombinableException {
        Optional<String> obstacle = table.reached().obstacleToCombining();
        refuseIf(obstacle.isPresent(), obstacle.orElse(""));
        refuseIf(
                table.reached().timedByTrigger().stream().anyMatch(statement.readColumns()),
                "it reads a column in which a trigger stores the time");
        Map<String, Expression> inserted = statement.inserted(table.columns().keySet());
        Set<String> names = CalledFunctions.collect(statement, Expression::names);
        boolean namesDefault = names.contains("default");
        List<String> defaults = table.columns().values().stream()
                .filter(column -> namesDefault || (!inserted.isEmpty() && !inserted.containsKey(column.name())))
                .map(PostgresTableDescription.Column::effectiveDefault)
                .toList();
        StatementFootprint footprint = new StatementFootprint(
                statement,
                table,
                types,
                inserted,
                CalledFunctions.requireHarmless(catalog, statement, table, defaults));
        Set<String> columns = table.columns().keySet();
        refuseIf(
                !columns.containsAll(inserted.keySet())
                        || !columns.containsAll(statement.assignments().keySet()),
                "a column has another name in the catalog");
        refuseIf(!Collections.disjoint(names, SYSTEM_COLUMNS), "it reads a system column");
        refuseIf(table.inherited() && inserted.isEmpty(), "other tables inherit from " + statement.table());
        refuseIf(
                table.foreignKeys().stream().anyMatch(key -> key.parent() == table.root()),
                statement.table() + " has a foreign key to itself");
        refuseIf(
                table.referenced() && (statement.deletes() || table.reached().changesReferencedKey()),
                "it may remove or change a key of " + statement.table() + ", to which a foreign key refers");
        return footprint;
    }

    boolean inserts() {
        return statement.insert().isPresent();
    }

    /**
     * Returns whether the order in which rows were written is visible afterwards, through a sequence, the clock,
     * logical decoding or the rows that a trigger appends.
     */
    boolean showsOrder() {
        return !orderSources.isEmpty() || table.captured() || triggerAppends();
    }

    boolean triggerAppends() {
        return table.reached().appending().exist();
    }

    /** Returns whether the statement may change this column in an existing row. */
    boolean changes(String column) {
        return statement.assignments().containsKey(column)
                || (!statement.assignments().isEmpty()
                        && table.columns().get(column).generated());
    }

    /** Returns whether the statement may change a unique key of an existing row. */
    boolean changesKey() {
        return table.hasKeyIn(changed());
    }

    /** Returns the assigned columns, except those of the conflicting key that get their value from EXCLUDED. */
    Set<String> changed() {
        Set<String> changed = new HashSet<>(statement.assignments().keySet());
        changed.removeIf(column -> conflictKey().contains(column)
                && statement.assignments().get(column).isExcluded(column));
        return changed;
    }

    /**
     * Returns the columns in which an INSERT can conflict with an existing row, or an empty list if those columns
     * aren't known.
     */
    List<String> conflictKey() {
        return inserts() && hasOneKey()
                ? table.keys().get(0)
                : statement.insert().map(TableStatement.Insert::conflictColumns).orElse(List.of());
    }

    boolean hasOneKey() {
        return table.plainKeys() && table.keys().size() == 1;
    }

    /** Returns the foreign keys through which this statement may need a row that the other statement inserts. */
    List<TargetTable.ForeignKey> referencesTo(StatementFootprint other) {
        return table.foreignKeys().stream()
                .filter(key -> other.inserts() && key.parent() == other.table.root())
                .filter(key -> inserts() || key.columns().stream().anyMatch(this::changes))
                .toList();
    }

    /** Returns the name of a table, sequence or clock that both statements use. */
    Optional<String> sharedWith(StatementFootprint other) {
        if (table.root() == other.table.root()) {
            return Optional.of("table " + statement.table());
        }
        return table.captured() && other.table.captured()
                ? Optional.of("tables that logical decoding may read")
                : orderSources.stream().filter(other.orderSources::contains).findFirst();
    }
}
