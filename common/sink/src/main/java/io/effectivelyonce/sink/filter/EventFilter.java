package io.effectivelyonce.sink.filter;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.sink.SinkRecord;

/** Hands only the records that {@code when.in} chooses to a sink's converter. */
public final class EventFilter<E> implements RecordConverter<E> {
    public static final String FROM = "when.from";
    public static final String IN = "when.in";
    public static final String DEFAULT_FROM = "header.eventType";

    private final TypeCondition condition;
    private final TypeMatcher matcher;
    private final RecordConverter<E> converter;
    private final FilteredTypeLog filtered = new FilteredTypeLog(IN);

    private EventFilter(TypeCondition condition, RecordConverter<E> converter) {
        this.condition = condition;
        this.matcher = new TypeMatcher(IN, condition);
        this.converter = converter;
    }

    public static void define(OptionGroup group) {
        group.list(
                        IN,
                        Importance.MEDIUM,
                        "The types of event that the sink handles, such as OrderPlaced,OrderPaid; empty for"
                                + " all. Other records are counted as filtered. A tombstone without a type is always"
                                + " handled, and any other record without one is invalid. Put backticks around a type"
                                + " that contains a comma.")
                .add(
                        FROM,
                        ConfigDef.Type.STRING,
                        DEFAULT_FROM,
                        SelectorValidator.startingAt(
                                SelectorRoot.KEY, SelectorRoot.VALUE, SelectorRoot.HEADER, SelectorRoot.TOPIC),
                        Importance.LOW,
                        "The selector of the event type that is compared with when.in, such as header.eventType or value.type.");
    }

    /**
     * Wraps the converter in a filter if the task's configuration sets {@code when.in}; otherwise returns the converter
     * itself.
     */
    public static <E> RecordConverter<E> around(Map<String, String> props, RecordConverter<E> converter) {
        TypeCondition condition = condition(props);
        return condition.in().isEmpty() ? converter : new EventFilter<>(condition, converter);
    }

    /** Returns the connector's own {@code when.from} and {@code when.in}. */
    public static TypeCondition condition(Map<String, String> props) {
        ConfigDef definitions = new ConfigDef();
        define(new OptionGroup(definitions, ""));
        return TypeCondition.of(OptionValues.parse(definitions, props), FROM, IN);
    }

    @Override
    public Conversion<E> convert(SinkRecord record) {
        // A tombstone without a type is never filtered, or the data that it deletes would stay forever.
        if (matcher.matches(record)
                || (record.value() == null && condition.typeOf(record).isEmpty())) {
            return converter.convert(record);
        }
        filtered.add(record, condition);
        return new Filtered<>();
    }
}
