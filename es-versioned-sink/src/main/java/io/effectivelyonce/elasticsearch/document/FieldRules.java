package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.elasticsearch.index.MappedField;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a schema with an index's mapping, and produces a rule that converts each value to the
 * {@link LegacyFieldEncodings form} that its field accepts. A rule returns either a replacement {@link SchemaAndValue}
 * or, if no conversion is needed, the value itself. Thread-safe.
 */
final class FieldRules {
    private static final Logger LOG = LoggerFactory.getLogger(FieldRules.class);

    private static final Map<String, TimeUnit> EPOCH_UNITS = Map.of(
            "epoch_second", TimeUnit.SECONDS,
            "epoch_millis", TimeUnit.MILLISECONDS,
            "epoch_micros", TimeUnit.MICROSECONDS);

    private final String index;
    private final BooleanSupplier hasPipeline;
    /** Whether the sink is configured to write dates and times as numbers instead of text. */
    private final boolean numericDates;
    /** The logical type of the last time that was written as a number, by the path of the field. */
    private final Map<String, String> timeTypes = new ConcurrentHashMap<>();

    FieldRules(String index, boolean numericDates, BooleanSupplier hasPipeline) {
        this.index = index;
        this.hasPipeline = hasPipeline;
        this.numericDates = numericDates;
    }

    /** Empty if all values fit as they are, which is the usual case. */
    Optional<UnaryOperator<Object>> of(Schema struct, MappedField mapping) {
        return UnionStructs.isOneOf(struct) ? ofField(struct, mapping, "value") : ofStruct(struct, mapping, "");
    }

    private Optional<UnaryOperator<Object>> ofField(Schema schema, MappedField field, String path) {
        if (UnionStructs.isOneOf(schema)) {
            return Optional.of(union -> fitOneOf((Struct) union, field, path));
        }
        if (schema.type() == Schema.Type.ARRAY) {
            return ofField(schema.valueSchema(), field, path)
                    .map(rule -> list -> elements((List<?>) list, schema.valueSchema(), rule));
        }
        if (LegacyFieldEncodings.takesTimeAsNumber(schema, field)) {
            if (misreadsUnit(schema, field)) {
                return Optional.of(value -> {
                    throw wrongUnit(schema, field, path);
                });
            }
            warnOfUnit(schema, field, path);
            return numericDates ? Optional.empty() : LegacyFieldEncodings.of(schema, field);
        }
        Optional<UnaryOperator<Object>> legacy = LegacyFieldEncodings.of(schema, field);
        if (legacy.isPresent()) {
            return legacy;
        }
        Optional<UnaryOperator<Object>> asText = TextFieldEncodings.of(schema, field);
        if (asText.isPresent()) {
            return asText;
        }
        if (schema.type() == Schema.Type.STRUCT && field.isObject()) {
            return ofStruct(schema, field, path + ".");
        }
        return Optional.empty();
    }

    /**
     * Fits a {@code oneOf}, which a converter delivers as a struct with one member for each branch. Normally only the
     * value of the branch that is set is written. The whole struct is written if the index has the fields of that
     * struct, or if an object field would refuse the value of the branch.
     */
    private Object fitOneOf(Struct union, MappedField field, String path) {
        Optional<SelectedValue> branch = UnionStructs.branch(union);
        if (branch.isEmpty()) {
            return union;
        }
        Schema schema = branch.get().schema();
        if (hasMemberForObject(field, union.schema()) || (field.isObject() && isScalar(schema))) {
            Object fitted = applyIfPresent(ofStruct(union.schema(), field, path + "."), union);
            return isRewritten(fitted) ? fitted : LegacyFieldEncodings.members(union);
        }
        Object fitted =
                applyIfPresent(ofField(schema, field, path), branch.get().value());
        return isRewritten(fitted) ? fitted : union;
    }

    /**
     * The member of a scalar branch doesn't count, because dynamic mapping adds it to an index that has the plain
     * objects too.
     */
    private static boolean hasMemberForObject(MappedField field, Schema union) {
        return union.fields().stream()
                .anyMatch(branch ->
                        !isScalar(branch.schema()) && field.field(branch.name()).isPresent());
    }

    private static boolean isScalar(Schema schema) {
        return schema.type() == Schema.Type.ARRAY
                ? isScalar(schema.valueSchema())
                : schema.type().isPrimitive();
    }

    private Optional<UnaryOperator<Object>> ofStruct(Schema schema, MappedField object, String prefix) {
        Map<String, UnaryOperator<Object>> rules = new HashMap<>();
        for (Field member : schema.fields()) {
            object.field(member.name())
                    .flatMap(field -> ofField(member.schema(), field, prefix + member.name()))
                    .ifPresent(rule -> rules.put(member.name(), rule));
        }
        return rules.isEmpty() ? Optional.empty() : Optional.of(struct -> members((Struct) struct, rules));
    }

    private static Object members(Struct struct, Map<String, UnaryOperator<Object>> rules) {
        Map<String, Object> members = new LinkedHashMap<>();
        boolean changed = false;
        for (Field field : struct.schema().fields()) {
            Object value = apply(
                    rules.getOrDefault(field.name(), UnaryOperator.identity()), struct.getWithoutDefault(field.name()));
            changed |= isRewritten(value);
            members.put(field.name(), withSchema(field.schema(), value));
        }
        return changed ? new SchemaAndValue(null, members) : struct;
    }

    private static Object elements(List<?> list, Schema schema, UnaryOperator<Object> rule) {
        // A stream would overflow the stack for deeply nested lists.
        List<Object> elements = new ArrayList<>(list.size());
        for (Object element : list) {
            elements.add(apply(rule, element));
        }
        return elements.stream().anyMatch(FieldRules::isRewritten)
                ? new SchemaAndValue(
                        null,
                        elements.stream()
                                .map(element -> withSchema(schema, element))
                                .toList())
                : list;
    }

    private static Object apply(UnaryOperator<Object> rule, Object value) {
        return value == null ? null : rule.apply(value);
    }

    private static Object applyIfPresent(Optional<UnaryOperator<Object>> rule, Object value) {
        return rule.isPresent() ? rule.get().apply(value) : value;
    }

    /** Whether a rule has returned something to write instead of its argument. */
    private static boolean isRewritten(Object resultOfRule) {
        return resultOfRule instanceof SchemaAndValue;
    }

    static SchemaAndValue withSchema(Schema schema, Object value) {
        return value instanceof SchemaAndValue changed ? changed : new SchemaAndValue(schema, value);
    }

    /** An ingest pipeline may convert the number, and {@code date.format=numeric} explicitly keeps its unit. */
    private boolean misreadsUnit(Schema schema, MappedField field) {
        TimeUnit unit = EPOCH_UNITS.get(field.format());
        return unit != null && unit != TimeValues.unit(schema) && !numericDates && !hasPipeline.getAsBoolean();
    }

    private RecordException wrongUnit(Schema schema, MappedField field, String path) {
        return new RecordException(
                RecordException.Reaction.FAIL,
                "field '" + PrintableText.of(path) + "' of index " + PrintableText.of(index) + " has the format "
                        + field.format() + ", but the record's type " + schema.name() + " is a number of "
                        + TimeValues.unit(schema).name().toLowerCase(Locale.ROOT)
                        + ", so the server would index a wrong date. Replay the topic into an empty index that maps"
                        + " the field as a date without that format, or as long to keep the numbers: see"
                        + " docs/guides/elasticsearch.md#move-to-a-new-index");
    }

    /**
     * A number doesn't show its unit, so days and microseconds would mix unnoticed after the source has changed the
     * type.
     */
    private void warnOfUnit(Schema schema, MappedField field, String path) {
        String before = timeTypes.put(path, schema.name());
        boolean isFirstUnwantedNumber = before == null && !numericDates;
        boolean typeHasChanged = before != null && !before.equals(schema.name());
        if (isFirstUnwantedNumber || typeHasChanged) {
            LOG.warn(
                    "Field '{}' of index {} has the type {} and doesn't accept times as text,"
                            + " so it gets numbers in the unit of {}. If the source had another type"
                            + " before, older documents have another unit: then move to a new index",
                    PrintableText.of(path),
                    PrintableText.of(index),
                    field.type(),
                    schema.name());
        }
    }
}
