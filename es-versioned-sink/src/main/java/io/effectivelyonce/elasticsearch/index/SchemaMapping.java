package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.math.BigInteger;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;

/**
 * Creates a mapping from the schema of records. Follows Confluent's rules where documents look the same: strings also
 * get a keyword field, and a Decimal is indexed as a double (the document itself keeps all digits). Debezium's types
 * get field types that match how they are written.
 */
final class SchemaMapping {
    /** Longer keywords aren't indexed, as in the servers' dynamic mapping. */
    private static final int KEYWORD_LENGTH = 256;

    /**
     * Deeper fields are left to dynamic mapping, because their mapping could overflow the stack. Servers allow 20
     * levels by default.
     */
    private static final int MAX_DEPTH = 100;

    private final boolean compactMaps;
    private final boolean hasFields;

    /** The first fields of the structs that are being mapped, and of those that were mapped and contain themselves. */
    private final Set<Field> entered = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The first fields of the structs that contain themselves. */
    private final Set<Field> recursive = Collections.newSetFromMap(new IdentityHashMap<>());

    private int depth;

    private SchemaMapping(boolean compactMaps, boolean hasFields) {
        this.compactMaps = compactMaps;
        this.hasFields = hasFields;
    }

    /**
     * The mapping that fits records of this schema.
     *
     * @param schema the schema of a struct
     * @param compactMaps whether maps with text keys are written as objects
     * @param hasFields whether the index has fields already
     */
    static MappedField of(Schema schema, boolean compactMaps, boolean hasFields) {
        return new MappedField(
                new SchemaMapping(compactMaps, hasFields).struct(schema).orElse(Map.of()));
    }

    /**
     * Maps a struct that contains itself only once, and leaves its other occurrences to dynamic mapping. A struct is
     * recognised by its first field, because converters wrap each reference in a new schema, which may have no name.
     */
    private Optional<Map<String, Object>> struct(Schema schema) {
        if (schema.fields().isEmpty()) {
            return Optional.of(Map.of("properties", Map.of()));
        }
        Field first = schema.fields().get(0);
        if (!entered.add(first)) {
            recursive.add(first);
            return Optional.empty();
        }
        Optional<Map<String, Object>> mapping =
                UnionStructs.isOneOf(schema) ? oneOf(schema) : Optional.of(Map.of("properties", properties(schema)));
        if (!recursive.contains(first)) {
            entered.remove(first);
        }
        return mapping;
    }

    /** All branches of a {@code oneOf} share one field. A branch that is not mapped may need any type. */
    private Optional<Map<String, Object>> oneOf(Schema union) {
        List<Map<String, Object>> branches = union.fields().stream()
                .flatMap(branch -> field(branch.schema()).stream())
                .toList();
        return branches.size() < union.fields().size()
                ? Optional.empty()
                : branches.stream().reduce(SchemaMapping::common);
    }

    /** Returns the field for the values of two fields. */
    private static Map<String, Object> common(Map<?, ?> one, Map<?, ?> other) {
        MappedField first = new MappedField(one);
        MappedField second = new MappedField(other);
        if (first.isObject() || second.isObject()) {
            Map<Object, Object> properties = new LinkedHashMap<>(first.properties());
            second.properties()
                    .forEach((name, field) ->
                            properties.merge(name, field, (a, b) -> common((Map<?, ?>) a, (Map<?, ?>) b)));
            return Map.of("properties", properties);
        }
        if (one.equals(other) && !one.equals(text())) {
            return type(first.type());
        }
        return Set.of("long", "double").containsAll(List.of(first.type(), second.type())) ? type("double") : text();
    }

    private Map<String, Object> properties(Schema struct) {
        Map<String, Object> properties = new LinkedHashMap<>();
        struct.fields().forEach(field -> add(properties, field.name(), field.schema()));
        return properties;
    }

    private void add(Map<String, Object> properties, String name, Schema schema) {
        // Each dot in a name is another level for the server.
        int levels =
                1 + (int) name.chars().filter(character -> character == '.').count();
        if (depth + levels <= MAX_DEPTH) {
            depth += levels;
            field(schema).ifPresent(type -> properties.put(name, type));
            depth -= levels;
        }
    }

    /** Empty if the schema doesn't define the fields, as for JSON: they are left to dynamic mapping. */
    private Optional<Map<String, Object>> field(Schema schema) {
        LogicalType type = LogicalType.of(schema);
        if (type.isTemporal() && schema.type() == Schema.Type.STRUCT) {
            return plain(schema);
        }
        return switch (type) {
            case JSON, VECTOR, GEOMETRY -> Optional.empty();
            case DECIMAL -> Optional.of(type("double"));
            case DATE, TIMESTAMP, ZONED_TIMESTAMP -> Optional.of(type("date"));
            // a date field needs a day
            case TIME, ZONED_TIME, INTERVAL, BITS, ENUM, ENUM_SET, LTREE, UUID -> Optional.of(textOr("keyword"));
            default -> plain(schema);
        };
    }

    private Optional<Map<String, Object>> plain(Schema schema) {
        return switch (schema.type()) {
            // the type of a column may be widened, but the type of a field can't be changed
            case INT8, INT16, INT32, INT64 -> Optional.of(type("long"));
            case FLOAT32, FLOAT64 -> Optional.of(type("double"));
            case BOOLEAN -> Optional.of(type("boolean"));
            case BYTES -> Optional.of(textOr("binary"));
            case STRING -> Optional.of(text());
            case STRUCT -> struct(schema);
            case ARRAY -> field(schema.valueSchema()); // any field may have several values
            case MAP -> Optional.of(map(schema));
        };
    }

    private Map<String, Object> map(Schema schema) {
        if (compactMaps && schema.keySchema().type() == Schema.Type.STRING) {
            return type("object");
        }
        Map<String, Object> entry = new LinkedHashMap<>();
        add(entry, "key", schema.keySchema());
        add(entry, "value", schema.valueSchema());
        return Map.of("properties", entry);
    }

    /**
     * Beside existing fields, such as those of a template, a string keeps the type of dynamic mapping, because queries
     * use its {@code .keyword}.
     */
    private Map<String, Object> textOr(String name) {
        return hasFields ? text() : type(name);
    }

    private static Map<String, Object> type(String name) {
        return Map.of("type", name);
    }

    private static Map<String, Object> text() {
        Map<String, Object> text = new LinkedHashMap<>(type("text"));
        text.put(
                "fields",
                Map.of("keyword", Map.of("type", "keyword", "ignore_above", BigInteger.valueOf(KEYWORD_LENGTH))));
        return text;
    }
}
