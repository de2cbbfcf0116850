package io.effectivelyonce.jdbc.mode;

import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.event.Fingerprint;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The parameters of a statement that changes its row only for a higher version. Only this class knows the forms of such
 * a guard: a WHERE clause that compares the versions or, because MySQL's upsert has no WHERE, a comparison in each
 * assignment.
 *
 * @param key the indexes of the parameters that identify the row
 * @param version the index of the parameter with the version
 */
record VersionCondition(List<Integer> key, int version) {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d{1,18}");

    /** The functions and keywords that only give a value another type. */
    private static final Set<String> CONVERSIONS = Set.of(
            "cast", "as", "with", "at", "time", "zone", "precision", "coalesce", "to_timestamp", "from_unixtime");

    /**
     * A condition of the form {@code column < higher} or {@code higher > column}, which may also allow equal values.
     */
    private record Comparison(String column, Expression higher, boolean isStrict) {
        /** Each character of an operator is a separate token. */
        static Optional<Comparison> of(Expression condition, TableStatement statement) {
            int sign = condition.find("<", ">");
            boolean isStrict = !condition.has(sign + 1, "=");
            int end = sign + (isStrict ? 1 : 2);
            if (!condition.has(sign, "<", ">") || condition.has(sign - 1, "-") || condition.has(end, ">", "@", "<")) {
                return Optional.empty();
            }
            Expression left = condition.part(0, sign);
            Expression right = condition.from(end);
            return condition.has(sign, "<")
                    ? left.column(statement.alias()).map(column -> new Comparison(column, right, isStrict))
                    : right.column(statement.alias()).map(column -> new Comparison(column, left, isStrict));
        }
    }

    /** An assignment of the form {@code column = if(condition, value, column)}, or the same with CASE. */
    private record ConditionalAssignment(Expression condition, Expression value) {
        static Optional<ConditionalAssignment> to(String column, TableStatement statement) {
            Expression assigned = statement.assignments().getOrDefault(column, Expression.NONE);
            List<Expression> parts =
                    assigned.has(0, "CASE") && assigned.has(1, "WHEN") && assigned.after(0) == assigned.size()
                            ? assigned.part(2, assigned.size() - 1).split("WHEN", "THEN", "ELSE")
                            : arguments(assigned, "IF");
            return parts.size() == 3 && isOldValue(parts.get(2), statement, column)
                    ? Optional.of(new ConditionalAssignment(parts.get(0), parts.get(1)))
                    : Optional.empty();
        }
    }

    /**
     * Returns the statement's guard. The compared column must have "version" in its name, because equal values are no
     * mistake in a statement that keeps a highest score or a latest time.
     */
    static Optional<VersionCondition> of(TableStatement statement) {
        List<Integer> key = key(statement);
        Map<String, Expression> written = statement.upserts() ? statement.inserted(List.of()) : statement.assignments();
        return statement.assignments().keySet().stream()
                .filter(column -> column.toLowerCase(Locale.ROOT).contains("version"))
                .filter(column -> !key.isEmpty() && requiresHigherValue(statement, column))
                .flatMap(column -> written.getOrDefault(column, Expression.NONE).parameter().stream())
                .findFirst()
                .map(version -> new VersionCondition(key, version));
    }

    /** Returns whether the statement changes its row only if the new value of the column is higher, and not equal. */
    private static boolean requiresHigherValue(TableStatement statement, String column) {
        if (statement.condition().isEmpty()) {
            return statement.assignments().size() > 1
                    && statement.assignments().keySet().stream()
                            .filter(other -> !other.equals(column))
                            .allMatch(other -> ConditionalAssignment.to(other, statement)
                                    .filter(set -> requiresLower(set.condition(), statement, column))
                                    .isPresent());
        }
        // With a further condition, the first record of a version may have changed nothing.
        List<Expression> parts = statement.condition().conjuncts();
        return parts.size()
                        == 1 + (statement.upserts() ? 0 : statement.equalities().size())
                && parts.stream().anyMatch(part -> requiresLower(part, statement, column));
    }

    private static boolean requiresLower(Expression condition, TableStatement statement, String column) {
        return !condition.contains("=", "OR", "AND")
                && Comparison.of(condition, statement)
                        .filter(comparison -> comparison.column().equals(column))
                        .isPresent();
    }

    /**
     * Returns, for each assigned column, the column whose version keeps a late event from changing it. The result is
     * empty unless every assignment has such a guard. The compared column may have any name. A guard that accepts an
     * equal version doesn't count, because a later event may have that version too.
     */
    static Map<String, String> guardsByColumn(TableStatement statement) {
        Optional<String> ofRow = statement.condition().conjuncts().stream()
                .flatMap(part -> Comparison.of(part, statement).stream())
                .filter(comparison -> comparison.isStrict() && storesComparedValue(statement, comparison))
                .map(Comparison::column)
                .findFirst();
        Map<String, String> guards = new HashMap<>();
        for (String column : statement.assignments().keySet()) {
            Optional<String> guard = ofRow.isPresent() ? ofRow : guardInAssignment(statement, column);
            if (guard.isEmpty()) {
                return Map.of();
            }
            guards.put(column, guard.get());
        }
        return guards;
    }

    private static boolean storesComparedValue(TableStatement statement, Comparison comparison) {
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
            return unlisted.get().values().stream().allMatch(VersionCondition::onlyConverts);
        }
        return isOfEvent(compared);
    }

    /** A column is guarded if it only rises, or changes only if the event raises a column that only rises. */
    private static Optional<String> guardInAssignment(TableStatement statement, String column) {
        if (risesTo(statement, column).isPresent()) {
            return Optional.of(column);
        }
        return ConditionalAssignment.to(column, statement)
                .flatMap(set -> Comparison.of(set.condition(), statement))
                .filter(comparison -> comparison.isStrict()
                        && risesTo(statement, comparison.column()).isPresent()
                        && storesComparedValue(statement, comparison))
                .map(Comparison::column);
    }

    /**
     * Returns the event's value if the statement sets the column to the greater of that value and the old one. A value
     * such as {@code now()} doesn't count, because it would be the greatest for a late event.
     */
    private static Optional<Expression> risesTo(TableStatement statement, String column) {
        List<Expression> arguments =
                arguments(statement.assignments().getOrDefault(column, Expression.NONE), "GREATEST");
        Optional<Expression> value;
        if (arguments.size() == 2) {
            value = IntStream.of(0, 1)
                    .filter(i -> isOldValue(arguments.get(i), statement, column))
                    .mapToObj(i -> eventValue(arguments.get(1 - i), statement))
                    .findFirst();
        } else {
            value = ConditionalAssignment.to(column, statement)
                    .flatMap(set -> Comparison.of(set.condition(), statement)
                            .filter(comparison -> comparison.column().equals(column))
                            .map(comparison -> eventValue(comparison.higher(), statement))
                            .filter(compared -> isSameValue(compared, eventValue(set.value(), statement))));
        }
        return value.filter(VersionCondition::isOfEvent);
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

    private static boolean isOldValue(Expression value, TableStatement statement, String column) {
        return value.column(statement.alias()).equals(Optional.of(column));
    }

    /** Returns the arguments if the whole expression is one call of such a function, and otherwise an empty list. */
    private static List<Expression> arguments(Expression call, String... functions) {
        return call.has(0, functions) && call.has(1, "(") && call.after(1) == call.size()
                ? call.part(2, call.size() - 1).split(",")
                : List.of();
    }

    /** If an upsert doesn't name its key, the key is among the columns that it inserts but doesn't update. */
    private static List<Integer> key(TableStatement statement) {
        if (!statement.upserts()) {
            return List.copyOf(statement.equalities().values());
        }
        List<String> named = statement.insert().orElseThrow().conflictColumns();
        Map<String, Expression> key = new LinkedHashMap<>(statement.inserted(List.of()));
        key.keySet()
                .removeIf(column ->
                        named.isEmpty() ? statement.assignments().containsKey(column) : !named.contains(column));
        return key.values().stream()
                .flatMap(value -> value.tokens().stream())
                .filter(Token::isParameter)
                .map(Token::parameter)
                .toList();
    }

    /** Returns the write of one execution, unless its version is not a whole number. */
    Optional<VersionedWrite> writeOf(StatementRun run, SinkRecord record, MetadataFields metadata) {
        String number = String.valueOf(run.arguments().get(version).value());
        if (!WHOLE_NUMBER.matcher(number).matches()) {
            return Optional.empty();
        }
        long row = run.statement().position();
        for (int parameter : key) {
            row = Fingerprint.combine(
                    row, Fingerprint.of(run.arguments().get(parameter).value()));
        }
        return Optional.of(
                new VersionedWrite(row, Long.parseLong(number), () -> contents(run, record.value(), metadata)));
    }

    /** Only the record's value counts, because a true duplicate has another offset, and may have another id. */
    private static long contents(StatementRun run, Object value, MetadataFields metadata) {
        Set<String> leftOut = metadata.namesIn(value);
        List<NamedParameter> parameters = run.statement().sql().parameters();
        long hash = 1;
        for (int i = 0; i < parameters.size(); i++) {
            if (parameters.get(i) instanceof NamedParameter.FromRecord field
                    && (field.isInValue() || field.selector().root() == SelectorRoot.ITEM)
                    && !field.selector().isWithinValueField(leftOut)) {
                Object argument = run.arguments().get(i).value();
                boolean isWholeValue = field.isInValue() && !field.selector().isField();
                hash = Fingerprint.combine(
                        hash, Fingerprint.of(isWholeValue ? metadata.removedFrom(argument) : argument));
            }
        }
        return hash;
    }
}
