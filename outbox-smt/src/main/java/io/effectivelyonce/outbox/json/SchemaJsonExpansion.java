package io.effectivelyonce.outbox.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;

/**
 * Expands a document to a value with an inferred schema. Whole numbers get the smallest type that fits, other numbers
 * FLOAT64, and all fields are optional. If no schema fits the whole document, it stays a string.
 */
public final class SchemaJsonExpansion implements JsonExpansion {
    private final JsonSchemaBuilder schemas;
    private final FieldNameAdjuster names;
    private final JsonShape.MixedNumbers mixedNumbers;
    private final ObjectMapper json = JsonExpansion.strict();
    private boolean rounded;

    public SchemaJsonExpansion(
            JsonSchemaBuilder schemas, FieldNameAdjuster names, JsonShape.MixedNumbers mixedNumbers) {
        this.schemas = schemas;
        this.names = names;
        this.mixedNumbers = mixedNumbers;
    }

    @Override
    public SchemaAndValue expand(String name, String text) {
        rounded = false;
        JsonNode document =
                JsonExpansion.parse(json, text, parser -> new RoundingDetector(parser, () -> rounded = true));
        JsonShape shape = JsonShape.of(document, names, mixedNumbers);
        ExpansionLimits.checkPaths(shape);
        Schema schema = schemas.of(name, shape);
        ExpansionLimits.checkAddedFields(document, schema, names);
        return new SchemaAndValue(schema, value(document, schema));
    }

    @Override
    public boolean hasRounded() {
        return rounded;
    }

    private Object value(JsonNode node, Schema schema) {
        if (node.isNull()) {
            return null;
        }
        return switch (schema.type()) {
            case STRING -> node.textValue();
            case BOOLEAN -> node.booleanValue();
            case INT32 -> node.intValue();
            case INT64 -> node.longValue();
            case FLOAT64 -> float64(node);
            case ARRAY -> list(node, schema.valueSchema());
            default -> struct(node, schema);
        };
    }

    private static double float64(JsonNode node) {
        double number = node.doubleValue();
        if (node.isLong() && new BigDecimal(number).compareTo(node.decimalValue()) != 0) {
            throw new UnusableJsonException("a whole number would be rounded to the type of the fractions beside it");
        }
        return number;
    }

    private List<Object> list(JsonNode node, Schema elementSchema) {
        List<Object> elements = new ArrayList<>(node.size());
        node.forEach(element -> elements.add(value(element, elementSchema)));
        return elements;
    }

    private Struct struct(JsonNode node, Schema schema) {
        Struct struct = new Struct(schema);
        node.properties().forEach(property -> {
            Field field = schema.field(names.adjust(property.getKey()));
            if (field != null) {
                struct.put(field, value(property.getValue(), field.schema()));
            }
        });
        return struct;
    }
}
