package io.effectivelyonce.jdbc.mode;

import static io.effectivelyonce.jdbc.mode.ConditionalAssignment.arguments;
import static io.effectivelyonce.jdbc.mode.ConditionalAssignment.isOldValue;

import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Proves that a statement keeps a late event from overwriting the columns of a newer one. That holds for a column that
 * changes only if the event raises a version column, which may have any name. The known forms are:
 *
 * <ul>
 *   <li>{@code SET a = :a, v = :v WHERE v < :v}
 *   <li>{@code a = if(v < :v, :a, a), v = greatest(v, :v)}, or the same with CASE
 * </ul>
 */
final class VersionColumns {
    /** The functions and keywords that only give a value another type. */
    private static final Set<String> CONVERSIONS = Set.of(
            "cast", "as", "with", "at", "time", "zone", "precision", "coalesce", "to_timestamp", "from_unixtime");

    private VersionColumns() {}

    /**
     * Returns the version column of each assigned column, or an empty map unless all have one. A condition that accepts
     * an equal version doesn't count, because a later event may have that version too.
     */
    static Map<String, String> of(TableStatement statement) {
        Optional<String> inWhere = statement.condition().conjuncts().stream()
                .flatMap(part -> ColumnComparison.of(part, statement).stream())
                .filter(comparison -> comparison.isStrict() && storesComparedValue(statement, comparison))
                .map(ColumnComparison::column)
                .findFirst();
        Map<String, String> versionColumns = new HashMap<>();
        for (String column : statement.assignments().keySet()) {
            Optional<String> versionColumn =
                    inWhere.isPresent() ? inWhere : versionColumnInAssignment(statement, column);
            if (versionColumn.isEmpty()) {
                return Map.of();
            }
            versionColumns.put(column, versionColumn.get());
        }
        return versionColumns;
    }

    /** Returns whether the column is compared with a value from the event, and then gets that same value. */
    private static boolean storesComparedValue(TableStatement statement, ColumnComparison comparison) {
        Expression compared = eventValue(comparison.higher(), statement);
        Expression assigned = statement.assignments().getOrDefault(comparison.column(), Expression.NONE);
        Expression stored = risesTo(statement, comparison.column()).orElse(eventValue(assigned, statement));
        if (!isSameValue(compared, stored)) {
            return false;
        }
        // Without a list of columns, any of the inserted values may be the one that EXCLUDED names.
        Optional<TableStatement.Insert> unlisted =
                statement.insert().filter(insert -> insert.columns().isEmpty());
        if (unlisted.isPresent() && compared.isExcluded(comparison.column())) {
            return unlisted.get().values().stream().allMatch(VersionColumns::onlyConverts);
        }
        return isOfEvent(compared);
    }

    /**
     * Returns the version column that the column's assignment shows: the column itself if it only rises, or a column
     * that only rises and that the event must raise to change this one.
     */
    private static Optional<String> versionColumnInAssignment(TableStatement statement, String column) {
        if (risesTo(statement, column).isPresent()) {
            return Optional.of(column);
        }
        return ConditionalAssignment.to(column, statement)
                .flatMap(set -> ColumnComparison.of(set.condition(), statement))
                .filter(comparison -> comparison.isStrict()
                        && risesTo(statement, comparison.column()).isPresent()
                        && storesComparedValue(statement, comparison))
                .map(ColumnComparison::column);
    }

    /**
     * Returns the event's value if the statement sets the column to the greater of that value and the old one. A value
     * such as {@code now()} doesn't count, because it would be the greatest for a late event.
     */
    private static Optional<Expression> risesTo(TableStatement statement, String column) {
        List<Expression> arguments =
                arguments(statement.assignments().getOrDefault(column, Expression.NONE), "GREATEST");
        Optional<Expression> value = arguments.size() == 2
                ? otherThanOldValue(arguments, statement, column)
                : assignedIfHigher(statement, column);
        return value.filter(VersionColumns::isOfEvent);
    }

    /** Returns the value in {@code greatest(column, value)} or {@code greatest(value, column)}. */
    private static Optional<Expression> otherThanOldValue(
            List<Expression> pair, TableStatement statement, String column) {
        if (isOldValue(pair.get(0), statement, column)) {
            return Optional.of(eventValue(pair.get(1), statement));
        }
        return isOldValue(pair.get(1), statement, column)
                ? Optional.of(eventValue(pair.get(0), statement))
                : Optional.empty();
    }

    /** Returns the value in {@code column = if(column < value, value, column)}. */
    private static Optional<Expression> assignedIfHigher(TableStatement statement, String column) {
        Optional<ConditionalAssignment> assignment = ConditionalAssignment.to(column, statement);
        if (assignment.isEmpty()) {
            return Optional.empty();
        }
        return ColumnComparison.of(assignment.get().condition(), statement)
                .filter(comparison -> comparison.column().equals(column))
                .map(comparison -> eventValue(comparison.higher(), statement))
                .filter(compared ->
                        isSameValue(compared, eventValue(assignment.get().value(), statement)));
    }

    private static boolean isOfEvent(Expression value) {
        return value.tokens().stream().anyMatch(Token::isParameter) && onlyConverts(value);
    }

    /** Returns whether the expression names neither a column nor a function that may read the clock. */
    private static boolean onlyConverts(Expression value) {
        return IntStream.range(0, value.size())
                .filter(at -> value.tokens().get(at).isName() && !value.has(at - 1, "::", "AS"))
                .allMatch(at -> CONVERSIONS.contains(value.tokens().get(at).name()));
    }

    /** A parameter is the same with and without a cast. */
    private static boolean isSameValue(Expression one, Expression other) {
        return (one.parameter().isPresent() && other.parameter().isPresent())
                ? one.part(0, 1).sameAs(other.part(0, 1))
                : one.sameAs(other);
    }

    /** Replaces {@code values(column)}, {@code new.column} or {@code excluded.column} with the inserted value. */
    static Expression eventValue(Expression value, TableStatement statement) {
        List<Expression> arguments = arguments(value, "VALUES", "VALUE");
        boolean namesNewRow = value.size() == 3
                && value.has(1, ".")
                && value.column(statement.alias()).isEmpty();
        Expression name = arguments.size() == 1 ? arguments.get(0) : namesNewRow ? value.from(2) : Expression.NONE;
        return name.column(statement.alias())
                .map(statement.inserted(List.of())::get)
                .orElse(value);
    }
}
