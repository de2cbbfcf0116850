package io.effectivelyonce.outbox.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;

/**
 * The types in a JSON document. The elements of an array share one shape, which is merged from those of all elements.
 * If their types differ, no schema fits.
 */
public sealed interface JsonShape {
    /** What happens if the numbers of an array need different types. */
    public enum MixedNumbers {
        TEXT,
        WIDEN
    }

    /** A null, which may have any type. */
    public record Unknown() implements JsonShape {}

    /** A string, a number or a boolean. */
    public record Scalar(Schema schema) implements JsonShape {}

    /**
     * An array.
     *
     * @param element the merged shape of the elements
     * @param empty whether there are no elements
     */
    public record Array(JsonShape element, boolean empty) implements JsonShape {}

    /** A field of an object, under its adjusted name. */
    public record Member(String name, JsonShape shape) {}

    /** An object. The same fields in another order are another shape, because they lead to another schema. */
    public record Fields(List<Member> members) implements JsonShape {
        private static Fields of(Map<String, JsonShape> fields) {
            return new Fields(fields.entrySet().stream()
                    .map(field -> new Member(field.getKey(), field.getValue()))
                    .toList());
        }
    }

    public static JsonShape of(JsonNode node, FieldNameAdjuster names, MixedNumbers mixed) {
        return switch (node.getNodeType()) {
            case STRING -> {
                UnusableJsonException.requireWhole(node.textValue());
                yield new Scalar(Schema.OPTIONAL_STRING_SCHEMA);
            }
            case BOOLEAN -> new Scalar(Schema.OPTIONAL_BOOLEAN_SCHEMA);
            case NUMBER -> new Scalar(number(node));
            case ARRAY -> array(node, names, mixed);
            case OBJECT -> fields(node, names, mixed);
            default -> new Unknown();
        };
    }

    /** Merges two shapes. */
    default JsonShape and(JsonShape other, MixedNumbers mixed) {
        if (this instanceof Unknown || equals(other)) {
            return other;
        }
        if (other instanceof Unknown) {
            return this;
        }
        if (this instanceof Array mine && other instanceof Array theirs) {
            return new Array(mine.element.and(theirs.element, mixed), mine.empty && theirs.empty);
        }
        if (this instanceof Fields mine && other instanceof Fields theirs) {
            Map<String, JsonShape> all = new LinkedHashMap<>();
            mine.members.forEach(member -> all.put(member.name, member.shape));
            theirs.members.forEach(member -> all.merge(member.name, member.shape, (one, two) -> one.and(two, mixed)));
            return Fields.of(all);
        }
        if (width(this) > 0 && width(other) > 0) {
            if (mixed == MixedNumbers.TEXT) {
                throw new UnusableJsonException("the numbers of an array have different types; set"
                        + " table.json.payload.mixed.numbers.behavior=widen");
            }
            return width(this) > width(other) ? this : other;
        }
        throw new UnusableJsonException("the elements of an array have different types");
    }

    /** The rank of a number's type; 0 for anything else. */
    private static int width(JsonShape shape) {
        return shape instanceof Scalar scalar
                ? List.of(Schema.Type.INT32, Schema.Type.INT64, Schema.Type.FLOAT64)
                                .indexOf(scalar.schema().type())
                        + 1
                : 0;
    }

    private static Schema number(JsonNode node) {
        if (node.isInt()) {
            return Schema.OPTIONAL_INT32_SCHEMA;
        }
        if (node.isLong()) {
            return Schema.OPTIONAL_INT64_SCHEMA;
        }
        if (node.isBigInteger() || !Double.isFinite(node.doubleValue())) {
            throw new UnusableJsonException("a number is out of range of INT64 and FLOAT64");
        }
        return Schema.OPTIONAL_FLOAT64_SCHEMA;
    }

    private static JsonShape array(JsonNode node, FieldNameAdjuster names, MixedNumbers mixed) {
        JsonShape[] shapes = new JsonShape[node.size()];
        for (int i = 0; i < shapes.length; i++) {
            shapes[i] = of(node.get(i), names, mixed);
        }
        // Neighbours are merged in pairs, because merging one by one would copy all earlier fields for each element.
        for (int distance = 1; distance < shapes.length; distance *= 2) {
            for (int i = 0; i + distance < shapes.length; i += 2 * distance) {
                shapes[i] = shapes[i].and(shapes[i + distance], mixed);
                shapes[i + distance] = null;
            }
        }
        return new Array(node.isEmpty() ? new Unknown() : shapes[0], node.isEmpty());
    }

    private static JsonShape fields(JsonNode node, FieldNameAdjuster names, MixedNumbers mixed) {
        Map<String, JsonShape> fields = new LinkedHashMap<>();
        node.properties().forEach(field -> {
            UnusableJsonException.requireWhole(field.getKey());
            String name = names.adjust(field.getKey());
            if (name.isEmpty()) {
                throw new UnusableJsonException("a field has no name");
            }
            if (fields.put(name, of(field.getValue(), names, mixed)) != null) {
                throw new UnusableJsonException("two fields of an object have the same adjusted name");
            }
        });
        return Fields.of(fields);
    }
}
