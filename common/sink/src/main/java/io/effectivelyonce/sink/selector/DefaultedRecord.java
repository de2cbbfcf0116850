package io.effectivelyonce.sink.selector;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A record in which an optional field may be a replaced null: the field equals its schema's default, and the record has
 * passed through a converter or a transform that may substitute defaults for nulls. The task fails if the sink uses
 * that field. {@link Selector} checks the values that it selects. Any code that reads a record's key or value in
 * another way must call {@link #refuseIfDefault}.
 */
public final class DefaultedRecord extends SinkRecord {
    private final Map<SelectorRoot, String> fixes;

    private DefaultedRecord(SinkRecord record, Map<SelectorRoot, String> fixes) {
        super(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.kafkaOffset(),
                record.timestamp(),
                record.timestampType(),
                record.headers(),
                record.originalTopic(),
                record.originalKafkaPartition(),
                record.originalKafkaOffset());
        this.fixes = fixes;
    }

    /** Returns a converter that hands such records to the given one as instances of this class. */
    public static <E> RecordConverter<E> markingFor(Map<String, String> props, RecordConverter<E> converter) {
        Map<SelectorRoot, String> fixes = NullReplacers.fixes(props);
        if (fixes.isEmpty()) {
            return converter;
        }
        List<String> times = fixes.containsKey(SelectorRoot.VALUE) ? NullReplacers.convertedTimes(props) : List.of();
        return record -> {
            times.forEach(time -> refuseIfOptional(record, time, fixes.get(SelectorRoot.VALUE)));
            return converter.convert(marked(record, fixes));
        };
    }

    /** Any value of a converted time may be its default, because the schema no longer shows that. */
    private static void refuseIfOptional(SinkRecord record, String time, String fix) {
        if (record.value() instanceof Struct struct
                && struct.schema().field(time) != null
                && struct.schema().field(time).schema().isOptional()
                && struct.getWithoutDefault(time) != null) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    "'" + time + "' may have been null, because TimestampConverter hides its schema's default: " + fix);
        }
    }

    private static SinkRecord marked(SinkRecord record, Map<SelectorRoot, String> fixes) {
        if (defaultIn(record.keySchema(), record.key(), "key").isEmpty()
                && defaultIn(record.valueSchema(), record.value(), "value").isEmpty()) {
            return record;
        }
        DefaultedRecord marked = new DefaultedRecord(record, fixes);
        if (record instanceof RestampedRecord) {
            // Such a record must keep its class, so all its fields count as used.
            refuseIfDefault(marked, SelectorRoot.KEY, "key", SelectedValue.of(record.keySchema(), record.key()));
            refuseIfDefaultInValue(marked);
            return record;
        }
        return marked;
    }

    /** Stops the task if a null may have been replaced anywhere in the value, all of which the sink writes. */
    public static void refuseIfDefaultInValue(SinkRecord record) {
        refuseIfDefault(record, SelectorRoot.VALUE, "value", SelectedValue.of(record.valueSchema(), record.value()));
    }

    /**
     * Stops the task if a part of the record that the sink uses, or a field within it, may have been null.
     *
     * @param root where in the record that part is
     */
    public static void refuseIfDefault(SinkRecord record, SelectorRoot root, String name, SelectedValue used) {
        if (record instanceof DefaultedRecord marked && marked.fixes.containsKey(root)) {
            defaultIn(used.schema(), used.value(), name).ifPresent(field -> {
                throw new RecordException(
                        RecordException.Reaction.FAIL,
                        "'" + field + "' equals its schema's default, and may have been null: "
                                + marked.fixes.get(root));
            });
        }
    }

    /** Returns the name of the first optional field that equals its default. */
    private static Optional<String> defaultIn(Schema schema, Object value, String name) {
        if (schema == null || value == null) {
            return Optional.empty();
        }
        if (schema.isOptional() && Objects.deepEquals(value, schema.defaultValue())) {
            return Optional.of(name);
        }
        if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                Optional<String> found =
                        defaultIn(field.schema(), struct.getWithoutDefault(field.name()), field.name());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        Object elements = value instanceof Map<?, ?> map ? map.values() : value;
        return elements instanceof Collection<?> all
                ? all.stream()
                        .flatMap(each -> defaultIn(schema.valueSchema(), each, name).stream())
                        .findFirst()
                : Optional.empty();
    }
}
