package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.KeySort;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.sql.Expression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lists the parameters that identify the rows which an execution changes. Different strings can represent the same
 * value, as {@code 1} and {@code 01} do. So two executions are known to change different rows only if their keys are in
 * the {@link CanonicalKeyFormat}.
 */
record RowKey(List<Part> parts) {
    /** @param parameter the index of the parameter that supplies the column's value */
    record Part(String column, int parameter, CanonicalKeyFormat form) {}

    /**
     * Returns a key such that executions with different keys don't affect each other. The key has no parts if all
     * executions may change the same row.
     */
    static RowKey ofIndependentRows(StatementFootprint footprint) throws NotCombinableException {
        TableStatement statement = footprint.statement();
        refuseIf(footprint.table().captured(), "logical decoding may read each change of " + statement.table());
        refuseIf(footprint.triggerAppends(), "a trigger records each change of " + statement.table());
        refuseIf(footprint.changesKey(), "it may change a unique key");
        refuseIf(
                CalledFunctions.callsVaryingFunction(statement)
                        || footprint.table().reached().triggerReadsClock()
                        || readsDefaults(footprint),
                "it uses values that differ with each execution");
        if (footprint.inserts()) {
            refuseIf(
                    !footprint.hasOneKey(),
                    statement.table() + " doesn't have exactly one unique key of plain columns");
            return ofInserted(
                    footprint, footprint.conflictKey().stream().sorted().toList());
        }
        Map<String, Integer> parameterByColumn = new TreeMap<>(statement.equalities());
        parameterByColumn
                .keySet()
                .removeIf(column -> !footprint.table().columns().containsKey(column) || footprint.changes(column));
        // If the WHERE clause covers a unique key, that key alone identifies the row.
        for (List<String> uniqueKey : footprint.table().keys()) {
            if (parameterByColumn.keySet().containsAll(uniqueKey)) {
                parameterByColumn.keySet().retainAll(uniqueKey);
                break;
            }
        }
        return new RowKey(parameterByColumn.entrySet().stream()
                .map(entry -> part(footprint, entry.getKey(), entry.getValue()))
                .filter(part -> part.form() != CanonicalKeyFormat.UNKNOWN)
                .toList());
    }

    /**
     * Returns whether updating an existing row may use a column's default, through the keyword DEFAULT or through a
     * sequence or clock value in EXCLUDED.
     */
    private static boolean readsDefaults(StatementFootprint footprint) {
        Set<String> names = CalledFunctions.collect(footprint.statement(), Expression::names);
        boolean readsOmitted = footprint.table().columns().keySet().stream()
                .anyMatch(column ->
                        names.contains(column) && !footprint.inserted().containsKey(column));
        return names.contains("default")
                || (!footprint.orderSources().isEmpty() && (readsOmitted || names.contains("excluded")));
    }

    /** Returns the parameters that an INSERT writes to these columns. Columns that get a constant are left out. */
    static RowKey ofInserted(StatementFootprint footprint, List<String> columns) throws NotCombinableException {
        refuseIf(columns.isEmpty(), "ON CONFLICT names no plain columns");
        List<Part> parts = new ArrayList<>();
        for (String column : columns) {
            Expression value = footprint.inserted().get(column);
            if (value != null && value.parameter().isPresent()) {
                parts.add(part(footprint, column, value.parameter().get()));
            } else {
                refuseIf(
                        value == null || !value.isLiteral(),
                        "the value of key column " + column + " is not a plain parameter");
            }
        }
        return new RowKey(parts);
    }

    private static Part part(StatementFootprint footprint, String name, int parameter) {
        PostgresTableDescription.Column column = footprint.table().columns().get(name);
        CanonicalKeyFormat form = CanonicalKeyFormat.of(column.type().name());
        CanonicalKeyFormat ofParameter =
                CanonicalKeyFormat.of(footprint.types().get(parameter).name());
        // A collation that isn't deterministic may treat different texts as equal.
        boolean known = column.deterministic() && form == ofParameter;
        return new Part(name, parameter, known ? form : CanonicalKeyFormat.UNKNOWN);
    }

    /** Returns the order of this key, whose columns are compared in the order of the unique index that has them. */
    KeySort order(StatementFootprint footprint) {
        List<String> index = footprint.table().keys().stream()
                .filter(key -> key.containsAll(columns()))
                .findFirst()
                .orElse(columns());
        return new KeySort(parts.stream()
                .sorted(Comparator.comparingInt(part -> index.indexOf(part.column())))
                .map(part -> new KeySort.Column(
                        part.parameter(),
                        footprint.types().get(part.parameter()).keyType()))
                .toList());
    }

    List<String> columns() {
        return parts.stream().map(Part::column).toList();
    }

    List<CanonicalKeyFormat> forms() {
        return parts.stream().map(Part::form).toList();
    }

    /** Returns whether this key can prove that two executions change different rows. */
    boolean separatesRows() {
        return !parts.isEmpty() && !forms().contains(CanonicalKeyFormat.UNKNOWN);
    }

    /**
     * Returns the key of an execution as one text. Its parts are joined with the NUL character, which no value can
     * contain.
     */
    String of(List<String> arguments) {
        return parts.size() == 1
                ? String.valueOf(arguments.get(parts.get(0).parameter()))
                : parts.stream().map(part -> arguments.get(part.parameter())).collect(Collectors.joining("\0"));
    }

    boolean hasNull(List<String> arguments) {
        for (Part part : parts) {
            if (arguments.get(part.parameter()) == null) {
                return true;
            }
        }
        return false;
    }

    boolean isCanonical(List<String> arguments) {
        for (Part part : parts) {
            String text = arguments.get(part.parameter());
            if (text == null || !part.form().isCanonical(text)) {
                return false;
            }
        }
        return true;
    }
}
