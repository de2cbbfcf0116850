package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Checks whether combined executions may all get the same value from {@code now(6)}. That is harmless only if the time
 * is merely stored, and no key or statement reads it.
 */
final class SharedTimestampCheck {
    private SharedTimestampCheck() {}

    /** Returns a restriction if a key, a trigger or a statement could notice that several rows have the same time. */
    static Optional<BatchRestriction> restriction(List<MySqlStatementFootprint> statements) {
        for (MySqlStatementFootprint writer : statements) {
            Optional<BatchRestriction> found = writer.plain().flatMap(plain -> restriction(writer, plain, statements));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<BatchRestriction> restriction(
            MySqlStatementFootprint writer, TableStatement plain, List<MySqlStatementFootprint> statements) {
        TableCatalogEntry table = writer.tables().get(0);
        if (plain.insert().isPresent()
                && writer.plainTable().isEmpty()
                && MySqlStatementFootprint.readsClock(writer.all())) {
            return Optional.of(TableCatalogEntry.separateStatements(writer
                    + " stores fractions of a second, which a hidden trigger of " + table.name() + " could compare"));
        }
        Set<String> timed = timedColumns(plain, table);
        return table.restrictionForTimeInKey(timed)
                .or(() -> statements.stream()
                        .filter(reader -> reader.tables().stream()
                                .anyMatch(each -> each.simpleName().equals(table.simpleName())))
                        .flatMap(reader -> timed.stream()
                                .filter(column -> reads(reader, column))
                                .map(column -> reader + " reads the time in " + column))
                        .findFirst()
                        .map(TableCatalogEntry::separateStatements));
    }

    /** Returns a restriction if the statement can insert many rows at once, whose order only their time would show. */
    static Optional<BatchRestriction> ofAppendedRows(MySqlStatementFootprint writer) {
        if (writer.plain()
                .filter(plain -> plain.insert().isPresent() && !plain.upserts())
                .isEmpty()) {
            return Optional.empty();
        }
        TableCatalogEntry table = writer.tables().get(0);
        Map<String, Expression> inserted = new HashMap<>(writer.plain().get().inserted(table.visibleColumns()));
        inserted.values().removeIf(value -> value.has(0, "DEFAULT"));
        Set<String> timed = table.timedByDefault(inserted.keySet());
        inserted.forEach((column, value) -> {
            if (MySqlStatementFootprint.readsClock(value)) {
                timed.add(MySqlStatementFootprint.folded(column));
            }
        });
        return table.sharedTimestamp(timed);
    }

    private static Set<String> timedColumns(TableStatement statement, TableCatalogEntry table) {
        Set<String> timed = new TreeSet<>(table.timedColumns());
        statement.assignments().forEach((column, value) -> {
            if (MySqlStatementFootprint.readsClock(value)) {
                timed.add(MySqlStatementFootprint.folded(column));
            }
        });
        statement.insert().ifPresent(insert -> {
            List<String> columns = insert.columns().isEmpty() ? table.visibleColumns() : insert.columns();
            IntStream.range(0, Math.min(columns.size(), insert.values().size()))
                    .filter(i ->
                            MySqlStatementFootprint.readsClock(insert.values().get(i)))
                    .forEach(i -> timed.add(MySqlStatementFootprint.folded(columns.get(i))));
        });
        return timed;
    }

    private static boolean reads(MySqlStatementFootprint reader, String column) {
        if (reader.plain().isEmpty()) {
            Expression all = reader.all();
            return MySqlStatementFootprint.names(all).contains(column)
                    || IntStream.range(0, all.size()).anyMatch(i -> all.has(i, "*") && all.has(i - 1, "SELECT", "."));
        }
        TableStatement statement = reader.plain().get();
        List<Expression> read = new ArrayList<>(statement.expressions());
        statement.assignments().forEach((assigned, value) -> {
            if (MySqlStatementFootprint.folded(assigned).equals(column) && isCopy(value)) {
                read.remove(value);
            }
        });
        return read.stream()
                .anyMatch(each -> MySqlStatementFootprint.names(each).contains(column));
    }

    /**
     * Returns whether an upsert's assignment only copies the value that would have been inserted, as {@code VALUES(at)}
     * and {@code new.at} do.
     */
    private static boolean isCopy(Expression value) {
        return (value.size() == 4 && value.has(0, "VALUES", "VALUE")) || (value.size() == 3 && value.has(1, "."));
    }
}
