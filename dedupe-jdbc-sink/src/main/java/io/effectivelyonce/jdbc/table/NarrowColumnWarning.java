package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Warns once of a column that {@code auto.evolve} leaves too narrow for a field. Only the copy of a table is widened,
 * because any other table may round on purpose.
 */
final class NarrowColumnWarning {
    private record Column(String table, String name) {}

    private final TableModeContext context;
    private final Set<Column> warned = new HashSet<>();

    NarrowColumnWarning(TableModeContext context) {
        this.context = context;
    }

    void check(TableDefinition table, ColumnValue column, ColumnShape shape) {
        // An encoding that checks the limits has warnings of its own.
        if (context.rows().encodingChecksLimits()
                || (!warned.isEmpty() && warned.contains(new Column(table.sql(), column.name())))) {
            return;
        }
        neededType(column, shape).ifPresent(type -> {
            warned.add(new Column(table.sql(), column.name()));
            context.config()
                    .encoder()
                    .warnOnce(
                            TableModeOptions.AUTO_EVOLVE + " doesn't widen column " + ColumnValue.quoted(column.name())
                                    + " of table " + table.sql(),
                            "its type " + shape.type().name()
                                    + " changes or refuses a value of the field. If that isn't intended, run: "
                                    + context.evolver().printedWideningSql(table, column.name(), type));
        });
    }

    private Optional<String> neededType(ColumnValue column, ColumnShape shape) {
        // A column that parses a text, such as a uuid or a number, has its type on purpose.
        if (column.value().value() instanceof String && !shape.type().name().endsWith("char")) {
            return Optional.empty();
        }
        try {
            return context.columns().neededType(column.value(), shape);
        } catch (RuntimeException malformedValue) {
            // Only the write decides what becomes of a record.
            return Optional.empty();
        }
    }
}
