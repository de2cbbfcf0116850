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
 * <p>For example, in {@code UPDATE t SET name = ?, version = ? WHERE id = ? AND version < ?}, the key is the parameter
 * with the index 2, and the version is that with the index 1. The statement's <em>assignments</em> are its SET list,
 * its <em>condition</em> is its WHERE clause, and its <em>equalities</em> are the parts such as {@code id = ?}.
 *
 * @param key the indexes of the parameters that identify the row
 * @param version the index of the parameter with the version
 */
record VersionCondition(List<Integer> key, int version) {
    /** A change with the same version may have another ID, so its headers don't count. */
    private static final Set<SelectorRoot> VALUE_ONLY = Set.of(SelectorRoot.VALUE, SelectorRoot.ITEM);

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
        Map<String, Expression> written = statement.upserts() ? insertedValues(statement) : statement.assignments();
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
            return allOtherAssignmentsCompare(statement, column);
        }
        // Besides the key, the WHERE clause may have only the comparison. With a further condition, the first record
        // of a version may have changed nothing, so that a second one with this version is no mistake.
        List<Expression> parts = statement.condition().conjuncts();
        int keyConditions = statement.upserts() ? 0 : statement.equalities().size();
        return parts.size() == keyConditions + 1
                && parts.stream().anyMatch(part -> isStrictComparison(part, statement, column));
    }

    /** Returns whether each other column is set conditionally, as in {@code a = IF(version < ?, ?, a)}. */
    private static boolean allOtherAssignmentsCompare(TableStatement statement, String column) {
        return statement.assignments().size() > 1
                && statement.assignments().keySet().stream()
                        .filter(other -> !other.equals(column))
                        .allMatch(other -> ConditionalAssignment.to(other, statement)
                                .filter(set -> isStrictComparison(set.condition(), statement, column))
                                .isPresent());
    }

    /** Returns the values of an INSERT by column. It is empty unless the statement lists its columns. */
    private static Map<String, Expression> insertedValues(TableStatement statement) {
        return statement.inserted(/* tableColumns= */ List.of());
    }

    /** Returns whether the condition is just {@code column < value} or {@code value > column}. */
    private static boolean isStrictComparison(Expression condition, TableStatement statement, String column) {
        int sign = condition.find("<", ">");
        // Each character of an operator is a token. The other operators with these signs are ->, ->>, <>, <@, << and
        // >>.
        boolean isOtherOperator = condition.has(sign - 1, "-") || condition.has(sign + 1, ">", "@", "<");
        if (condition.contains("=", "OR", "AND") || !condition.has(sign, "<", ">") || isOtherOperator) {
            return false;
        }
        Expression lower = condition.has(sign, "<") ? condition.part(0, sign) : condition.from(sign + 1);
        return lower.column(statement.alias()).equals(Optional.of(column));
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
        Map<String, Expression> key = new LinkedHashMap<>(insertedValues(statement));
        if (named.isEmpty()) {
            key.keySet().removeIf(statement.assignments()::containsKey);
        } else {
            key.keySet().removeIf(column -> !named.contains(column));
        }
        return key.values().stream()
                .flatMap(value -> value.tokens().stream())
                .filter(Token::isParameter)
                .map(Token::parameter)
                .toList();
    }

    /**
     * Returns which row one execution writes, with which version and contents. Empty if the version isn't a whole
     * number.
     */
    Optional<VersionedWrite> writeOf(StatementRun run, SinkRecord record, MetadataFields metadata) {
        String number = String.valueOf(run.arguments().get(version).value());
        if (!WHOLE_NUMBER.matcher(number).matches()) {
            return Optional.empty();
        }
        // The statement's position in the configuration keeps equal keys of different statements apart.
        long rowHash = run.statement().position();
        for (int parameter : key) {
            rowHash = Fingerprint.combine(
                    rowHash, Fingerprint.of(run.arguments().get(parameter).value()));
        }
        return Optional.of(new VersionedWrite(
                rowHash, Long.parseLong(number), () -> contents(run, VALUE_ONLY, record.value(), metadata)));
    }

    /**
     * Returns a hash of the arguments that come from these parts of the record, without the value's metadata fields. A
     * true duplicate has another offset, so no position is among the parts.
     */
    static long contents(StatementRun run, Set<SelectorRoot> parts, Object value, MetadataFields metadata) {
        Set<String> metadataNames = metadata.namesIn(value);
        List<NamedParameter> parameters = run.statement().sql().parameters();
        long hash = 1;
        for (int i = 0; i < parameters.size(); i++) {
            if (parameters.get(i) instanceof NamedParameter.FromRecord field
                    && parts.contains(field.selector().root())
                    && !field.selector().isWithinValueField(metadataNames)) {
                Object argument = run.arguments().get(i).value();
                boolean isWholeValue = field.isInValue() && !field.selector().isField();
                hash = Fingerprint.combine(
                        hash, Fingerprint.of(isWholeValue ? metadata.removedFrom(argument) : argument));
            }
        }
        return hash;
    }
}
