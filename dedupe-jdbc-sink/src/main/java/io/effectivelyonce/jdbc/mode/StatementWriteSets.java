package io.effectivelyonce.jdbc.mode;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Derives from the SQL statements which rows an event writes, and whether applying the event late would overwrite the
 * effect of a later event. It would, unless each statement only inserts, adds to numbers or compares versions. If a
 * statement doesn't show which row it writes, the record's key represents the row.
 */
final class StatementWriteSets {

    private final List<Optional<TableStatement>> parsed;

    StatementWriteSets(List<StatementConfig> statements) {
        this.parsed = statements.stream()
                .map(statement -> TableStatement.find(statement.sql()))
                .toList();
    }

    WriteSet of(SinkRecord record, List<StatementRun> runs) {
        Object key = WriteSet.keyOf(record);
        Set<Object> touches = new HashSet<>(Set.of(key));
        Set<Object> overwrites = new HashSet<>();
        for (StatementRun run : runs) {
            Optional<TableStatement> statement = parsed.get(run.statement().position());
            Optional<Object> row = statement.flatMap(known -> row(known, run));
            row.ifPresent(touches::add);
            if (statement
                    .map(this::overwrites)
                    .orElseGet(() -> !onlyInserts(run.statement().sql()))) {
                row.ifPresent(overwrites::add);
                if (row.isEmpty() || record.key() != null) {
                    overwrites.add(key);
                }
            }
        }
        return new WriteSet(touches, overwrites, OptionalLong.empty());
    }

    private boolean overwrites(TableStatement statement) {
        if (statement.deletes() || statement.all().has(0, "REPLACE")) {
            return true;
        }
        boolean restoresDeleted = statement.insert().isPresent()
                && parsed.stream()
                        .flatMap(Optional::stream)
                        .anyMatch(other -> other.deletes() && other.table().equalsIgnoreCase(statement.table()));
        return restoresDeleted || !(onlyAdds(statement) || VersionGuard.protectsNewerRows(statement));
    }

    private static boolean onlyInserts(ParsedSql sql) {
        return sql.verb().equals("INSERT") && !sql.expression().names().contains("update");
    }

    /** Returns whether the statement only adds to, or subtracts from, the current value of each column that it sets. */
    private static boolean onlyAdds(TableStatement statement) {
        return statement.assignments().entrySet().stream()
                .allMatch(set -> set.getValue()
                        .part(0, set.getValue().find("+", "-"))
                        .column(statement.alias())
                        .equals(Optional.of(set.getKey())));
    }

    /**
     * Returns an identity for the row: the name of the table, with the values by which ON CONFLICT or WHERE finds the
     * row.
     */
    private static Optional<Object> row(TableStatement statement, StatementRun run) {
        Map<String, Integer> parameters = new HashMap<>(statement.equalities());
        statement.insert().ifPresent(insert -> {
            for (int i = 0;
                    i < Math.min(insert.columns().size(), insert.values().size());
                    i++) {
                String column = insert.columns().get(i);
                if (insert.conflictColumns().contains(column)) {
                    insert.values().get(i).parameter().ifPresent(index -> parameters.put(column, index));
                }
            }
        });
        Map<String, String> values = new HashMap<>();
        parameters.forEach((column, index) ->
                values.put(column, WriteSet.nameOf(run.arguments().get(index).value())));
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(List.of(statement.table().toLowerCase(Locale.ROOT), values));
    }
}
