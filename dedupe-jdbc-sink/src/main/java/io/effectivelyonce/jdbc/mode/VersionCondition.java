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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The parameters of a statement that changes its row only for a higher version. They let the sink warn of two different
 * events with the same version. The condition is a WHERE clause that compares the versions or, because MySQL's upsert
 * has no WHERE, a {@link ConditionalAssignment} for each other column.
 *
 * @param key the indexes of the parameters that identify the row
 * @param version the index of the parameter with the version
 */
record VersionCondition(List<Integer> key, int version) {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d{1,18}");

    /**
     * Returns the statement's version condition. The compared column must have "version" in its name, because equal
     * values are no mistake in a statement that keeps a highest score or a latest time.
     */
    static Optional<VersionCondition> of(TableStatement statement) {
        List<Integer> key = key(statement);
        if (key.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Expression> written = statement.upserts() ? statement.inserted(List.of()) : statement.assignments();
        return statement.assignments().keySet().stream()
                .filter(column -> column.toLowerCase(Locale.ROOT).contains("version"))
                .filter(column -> requiresHigherValue(statement, column))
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
                                    .filter(set -> requiresLowerStoredValue(set.condition(), statement, column))
                                    .isPresent());
        }
        // With a further condition, the first record of a version may have changed nothing.
        List<Expression> parts = statement.condition().conjuncts();
        int keyConditions = statement.upserts() ? 0 : statement.equalities().size();
        return parts.size() == keyConditions + 1
                && parts.stream().anyMatch(part -> requiresLowerStoredValue(part, statement, column));
    }

    private static boolean requiresLowerStoredValue(Expression condition, TableStatement statement, String column) {
        return !condition.contains("=", "OR", "AND")
                && ColumnComparison.of(condition, statement)
                        .filter(comparison -> comparison.column().equals(column))
                        .isPresent();
    }

    /**
     * Returns the indexes of the key's parameters. If an upsert doesn't name its key, the key is among the columns that
     * it inserts but doesn't update.
     */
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
        long rowHash = run.statement().position();
        for (int parameter : key) {
            rowHash = Fingerprint.combine(
                    rowHash, Fingerprint.of(run.arguments().get(parameter).value()));
        }
        return Optional.of(
                new VersionedWrite(rowHash, Long.parseLong(number), () -> contents(run, record.value(), metadata)));
    }

    /**
     * Returns a hash of the arguments that carry the event's contents. Only the record's value counts, because a true
     * duplicate has another offset, and may have another id.
     */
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
