package io.effectivelyonce.elasticsearch.index;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Creates a mapping from the schema of records. Follows Confluent's rules where documents look the same: strings also get a keyword field, and a
 * Decimal is indexed as a double (the document itself keeps all digits). Debezium's types get field types that match how they are written.
 */
final class SchemaMapping {
    /** Longer keywords aren't indexed, as in the servers' dynamic mapping. */
    private static final int KEYWORD_LENGTH = 256;

    private final boolean compactMaps;

    private SchemaMapping(boolean compactMaps) {
        this.compactMaps = compactMaps;
    }

    /**
     * The mapping that fits records of this schema.
     *
     * @param schema the schema of a struct
     * @param compactMaps whether maps with text keys are written as objects
     */
    static MappedField of(Schema schema, boolean compactMaps) {
        return new MappedField(Map.of("properties", new SchemaMapping(compactMaps).properties(schema)));
    }

    private Map<String, Object> properties(Schema struct) {
        Map<String, Object> properties = new LinkedHashMap<>();
        struct.fields().forEach(field -> add(properties, field.name(), field.schema()));
        return properties;
    }

    private void add(Map<String, Object> properties, String name, Schema schema) {
        field(schema).ifPresent(type -> properties.put(name, type));
    }

    /** Empty if the schema doesn't define the fields, as for JSON: they are left to dynamic mapping. */
    private Optional<Map<String, Object>> field(Schema schema) {
        return switch (schema.name() == null ? "" : schema.name()) {
            case "io.debezium.data.Json",
                    "io.debezium.data.DoubleVector",
                    "io.debezium.data.FloatVector",
                    "io.debezium.data.geometry.Geography",
                    "io.debezium.data.geometry.Geometry",
                    "io.debezium.data.geometry.Point" -> Optional.empty();
            case Decimal.LOGICAL_NAME, "io.debezium.data.VariableScaleDecimal" -> Optional.of(type("double"));
            case Date.LOGICAL_NAME,
                    Timestamp.LOGICAL_NAME,
                    "io.debezium.time.Date",
                    "io.debezium.time.IsoDate",
                    "io.debezium.time.Timestamp",
                    "io.debezium.time.MicroTimestamp",
                    "io.debezium.time.NanoTimestamp",
                    "io.debezium.time.IsoTimestamp",
                    "io.debezium.time.ZonedTimestamp" -> Optional.of(type("date"));
            case Time.LOGICAL_NAME, // a date field needs a day
                    "io.debezium.time.Time",
                    "io.debezium.time.MicroTime",
                    "io.debezium.time.NanoTime",
                    "io.debezium.time.IsoTime",
                    "io.debezium.time.ZonedTime",
                    "io.debezium.time.Interval",
                    "io.debezium.time.MicroDuration",
                    "io.debezium.time.NanoDuration",
                    "io.debezium.data.Bits",
                    "io.debezium.data.Enum",
                    "io.debezium.data.EnumSet",
                    "io.debezium.data.Ltree",
                    "io.debezium.data.Uuid" -> Optional.of(type("keyword"));
            default -> plain(schema);
        };
    }

    private Optional<Map<String, Object>> plain(Schema schema) {
        return switch (schema.type()) {
            // the type of a column may be widened, but the type of a field can't be changed
            case INT8, INT16, INT32, INT64 -> Optional.of(type("long"));
            case FLOAT32, FLOAT64 -> Optional.of(type("double"));
            case BOOLEAN -> Optional.of(type("boolean"));
            case BYTES -> Optional.of(type("binary"));
            case STRING -> Optional.of(text());
            case STRUCT -> Optional.of(Map.of("properties", properties(schema)));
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
