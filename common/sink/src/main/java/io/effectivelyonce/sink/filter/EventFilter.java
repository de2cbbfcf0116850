package io.effectivelyonce.sink.filter;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.sink.SinkRecord;

/** Passes only the records that match {@code when.in} to a sink's converter. */
public final class EventFilter<E> implements RecordConverter<E> {
    public static final String FROM = "when.from";
    public static final String IN = "when.in";
    public static final String DEFAULT_FROM = "header.eventType";

    private static final String DELETE_FROM = "delete.when.from";
    static final String DELETE_IN = "delete.when.in";

    /** The types of a Debezium delete, in its fields {@code __deleted} and {@code op}. */
    private static final Set<String> OF_DEBEZIUM_DELETE = Set.of("true", "d");

    private final TypeCondition condition;
    private final TypeCondition deletes;

    /** Present if the sink stores every record, or a statement is meant for Debezium's deletes. */
    private final Optional<DeleteTargetCheck> deleteTargets;

    private final TypeMatcher matcher;
    private final RecordConverter<E> converter;
    private final FilteredTypeLog filtered = new FilteredTypeLog(IN);

    private EventFilter(OptionValues values, RecordConverter<E> converter) {
        this.condition = TypeCondition.of(values, FROM, IN);
        this.deletes = TypeCondition.of(values, DELETE_FROM, DELETE_IN);
        boolean handlesDebeziumDeletes = converter.storesEveryRecord()
                || values.configured().keySet().stream()
                        .filter(key -> key.endsWith("." + IN))
                        .flatMap(key -> TypeLists.of(values, key).stream())
                        .anyMatch(OF_DEBEZIUM_DELETE::contains);
        this.deleteTargets =
                handlesDebeziumDeletes ? Optional.of(new DeleteTargetCheck(values.configured())) : Optional.empty();
        this.matcher = new TypeMatcher(IN, condition);
        this.converter = converter;
    }

    public static void define(OptionGroup group) {
        group.list(
                        IN,
                        Importance.MEDIUM,
                        "The event types to process, such as OrderPlaced,OrderPaid; empty for all. Other records"
                                + " count as filtered. A tombstone without a type is always processed, and any other"
                                + " record without a type is invalid. Enclose a type that contains a comma in"
                                + " backticks.")
                .add(
                        FROM,
                        ConfigDef.Type.STRING,
                        DEFAULT_FROM,
                        SelectorValidator.startingAt(
                                SelectorRoot.KEY, SelectorRoot.VALUE, SelectorRoot.HEADER, SelectorRoot.TOPIC),
                        Importance.LOW,
                        "The selector for the event type that when.in matches, such as header.eventType or"
                                + " value.type.");
    }

    /**
     * Wraps the converter in a filter if the task's configuration sets {@code when.in}; otherwise returns the converter
     * itself.
     */
    public static <E> RecordConverter<E> around(Map<String, String> props, RecordConverter<E> converter) {
        return condition(props).in().isEmpty() ? converter : new EventFilter<>(parse(props), converter);
    }

    /** Returns the connector's own {@code when.from} and {@code when.in}. */
    public static TypeCondition condition(Map<String, String> props) {
        return TypeCondition.of(parse(props), FROM, IN);
    }

    private static OptionValues parse(Map<String, String> props) {
        ConfigDef definitions = new ConfigDef().define(DELETE_FROM, ConfigDef.Type.STRING, "", Importance.LOW, "");
        define(new OptionGroup(definitions, ""));
        return OptionValues.parse(definitions, props);
    }

    @Override
    public Conversion<E> convert(SinkRecord record) {
        deleteTargets
                .filter(check -> check.mayHaveMadeUpValues(record))
                .ifPresent(check -> check.requireRealValues(record, FROM, List.of(condition.from())));
        // Delete events and tombstones without a type are never filtered, because the deleted data would stay forever.
        if (isDeleteEvent(record)
                || matcher.matches(record)
                || (record.value() == null && condition.typeOf(record).isEmpty())) {
            return converter.convert(record);
        }
        filtered.add(record, condition);
        return new Filtered<>();
    }

    /** A filter on something other than the type, such as a region, applies to deletes too. */
    private boolean isDeleteEvent(SinkRecord record) {
        return !deletes.in().isEmpty()
                && condition.typeOf(record).filter(deletes.in()::contains).isPresent()
                && deletes.chooses(record);
    }
}
