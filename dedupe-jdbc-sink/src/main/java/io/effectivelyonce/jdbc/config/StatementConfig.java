package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.encoding.NamedValueEncoder;
import io.effectivelyonce.jdbc.event.SortKey;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.filter.TypeMatcher;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * One of the configured statements.
 *
 * @param position its index in {@link JdbcSinkConfig#allStatements}
 * @param name the name under {@code statements}
 * @param sql the statement
 * @param when the records that the statement matches
 * @param forEach the array for whose elements the statement runs; empty to run once
 * @param mayBeMissing the parameters for which a record may have no value
 * @param rows how many rows each execution must affect
 * @param orderBy identifies the rows that an execution changes, for sorting; empty to keep executions in event order
 * @param onConstraint the constraints to whose violation a fallback responds; empty for an ordinary statement
 * @param unavailable Debezium's placeholder for an unchanged value, which the statement must not write
 * @param encoder converts values to the strings that are sent to the database
 */
public record StatementConfig(
        int position,
        String name,
        ParsedSql sql,
        TypeCondition when,
        Optional<Selector> forEach,
        Set<NamedParameter> mayBeMissing,
        ExpectedRows rows,
        List<Selector> orderBy,
        List<String> onConstraint,
        UnavailableValue unavailable,
        NamedValueEncoder encoder) {

    /** How many rows an execution of a statement must affect; with another number the record is invalid. */
    public enum ExpectedRows {
        /** Any number of rows is accepted. For some statements the server reports no number at all. */
        ANY("any", Long.MIN_VALUE, Long.MAX_VALUE),
        /** Each execution must affect exactly one row. */
        ONE("one", 1, 1),
        /** Each execution must affect at least one row. */
        AT_LEAST_ONE("at-least-one", 1, Long.MAX_VALUE);

        private final String word;
        private final long min;
        private final long max;

        ExpectedRows(String word, long min, long max) {
            this.word = word;
            this.min = min;
            this.max = max;
        }

        static ExpectedRows of(String word) {
            return Arrays.stream(values())
                    .filter(one -> one.word.equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(word));
        }

        static String[] words() {
            return Arrays.stream(values()).map(ExpectedRows::toString).toArray(String[]::new);
        }

        public boolean allow(long affected) {
            return affected >= min && affected <= max;
        }

        /** Returns the value of the option that stands for this constant. */
        @Override
        public String toString() {
            return word;
        }
    }

    /** Creates the matcher that says which records of one task run this statement. */
    public TypeMatcher newMatcher(Reaction onUntyped) {
        return new TypeMatcher(StatementOptions.whenInOf(name), when, onUntyped);
    }

    /**
     * Returns the array elements for which the statement runs. A statement without {@code for.each} gets a single
     * missing element, so that it runs once.
     */
    public List<SelectedValue> items(SinkRecord record) {
        if (forEach.isEmpty()) {
            return List.of(SelectedValue.missing());
        }
        SelectedValue array = UnionStructs.unwrap(forEach.get().select(record));
        if (!array.present()) {
            throw new RecordException(
                    "statement '" + name + "' runs for each element of " + forEach.get() + ", which is missing; "
                            + forEach.get()
                                    .nearMiss(record, SelectedValue.missing())
                                    .orElse("send an empty array if there are no elements"));
        }
        if (array.value() == null) {
            return List.of();
        }
        if (array.value() instanceof List<?> list) {
            Schema each = array.schema() == null ? null : array.schema().valueSchema();
            return list.stream().map(item -> SelectedValue.of(each, item)).toList();
        }
        throw new RecordException(
                "statement '" + name + "' runs for each element of " + forEach.get() + ", which is not an array"
                        + (array.value() instanceof Map<?, ?>
                                ? " but a map"
                                : forEach.get().jsonHint(array.value())));
    }

    /** Case is ignored, because PostgreSQL reports an unquoted name in lower case. */
    public boolean isFallbackFor(String constraint) {
        return onConstraint.stream().anyMatch(constraint::equalsIgnoreCase);
    }

    public boolean sorts() {
        return !orderBy.isEmpty();
    }

    /**
     * Returns the type of each selector of {@code order.by}. That is the type of the parameter with the same selector,
     * so that a number that arrives as text is sorted by its value.
     */
    public List<KeyType> sortTypes(List<? extends ColumnType> parameterTypes) {
        List<String> selectors = sql.parameters().stream()
                .map(each -> each instanceof NamedParameter.FromRecord field
                        ? field.selector().canonical()
                        : "")
                .toList();
        return orderBy.stream()
                .map(selector -> selectors.indexOf(selector.canonical()))
                .map(index ->
                        index < 0 ? KeyType.OTHER : parameterTypes.get(index).keyType())
                .toList();
    }

    /** Returns the key by which executions are sorted. */
    public SortKey sortKey(SinkRecord record, SelectedValue item) {
        return sorts()
                ? SortKey.of(orderBy.stream()
                        .map(selector -> selector.select(record, item))
                        .toList())
                : SortKey.NONE;
    }

    /** Returns only the name, which is how messages refer to a statement. */
    @Override
    public String toString() {
        return name;
    }

    /** Throws if an execution has affected another number of rows than it must. */
    public void checkRows(int affected) {
        if (!rows.allow(affected)) {
            throw new RecordException("statement '" + name + "' affected " + affected + " rows, but "
                            + StatementOptions.rowsOf(name) + " is " + rows
                            + "; repair the record, the table, or the rows it refers to")
                    .withReason("rows");
        }
    }
}
