package io.effectivelyonce.outbox.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Draws random JSON documents, and compares them without nulls and empty arrays, which have no type. */
public final class RandomJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> NAMES = List.of("a", "b", "c", "first-name", "a.b", "2fa");

    private final Random random;

    private RandomJson(Random random) {
        this.random = random;
    }

    public static JsonNode draw(Random random) {
        RandomJson documents = new RandomJson(random);
        return random.nextInt(8) == 0 ? documents.array(3) : documents.object(3);
    }

    private JsonNode node(int depth) {
        int kind = random.nextInt(depth == 0 ? 6 : 10);
        return switch (kind) {
            case 0, 1 -> NODES.textNode(random.nextBoolean() ? "x" : "");
            case 2, 3 -> number();
            case 4 -> NODES.booleanNode(random.nextBoolean());
            case 5 -> random.nextInt(3) == 0 ? NODES.nullNode() : NODES.textNode("y");
            case 6, 7 -> array(depth - 1);
            default -> object(depth - 1);
        };
    }

    private JsonNode number() {
        return switch (random.nextInt(8)) {
            case 0 -> NODES.numberNode(3_000_000_000L);
            case 1 -> NODES.numberNode(1.5);
            case 2 -> NODES.numberNode(new java.math.BigInteger("12345678901234567890"));
            default -> NODES.numberNode(random.nextInt(10));
        };
    }

    /** An array whose elements mostly have the same type, because one with mixed types is not expanded. */
    private JsonNode array(int depth) {
        ArrayNode array = NODES.arrayNode();
        int size = random.nextInt(4);
        int kind = random.nextInt(6);
        for (int i = 0; i < size; i++) {
            JsonNode element = switch (kind) {
                case 0 -> NODES.numberNode(i);
                case 1 -> NODES.textNode("e" + i);
                case 2, 3 -> object(Math.max(0, depth - 1));
                case 4 -> array(Math.max(0, depth - 1));
                default -> node(Math.max(0, depth - 1));
            };
            array.add(random.nextInt(12) == 0 ? NODES.nullNode() : element);
            if (depth == 0 && kind == 4) {
                break;
            }
        }
        return array;
    }

    private JsonNode object(int depth) {
        ObjectNode object = NODES.objectNode();
        int size = random.nextInt(4);
        for (int i = 0; i < size; i++) {
            String name = random.nextInt(3) == 0 ? NAMES.get(random.nextInt(NAMES.size())) : NAMES.get(i);
            object.set(name, node(depth));
        }
        return object;
    }

    /** The document as plain values, without fields that are null or an empty array. */
    public static Object plain(JsonNode node) {
        if (node.isArray()) {
            List<Object> elements = new ArrayList<>();
            node.forEach(element -> elements.add(plain(element)));
            return elements;
        }
        if (node.isObject()) {
            Map<String, Object> fields = new java.util.TreeMap<>();
            node.properties().forEach(field -> put(fields, field.getKey(), plain(field.getValue())));
            return fields;
        }
        return switch (node.getNodeType()) {
            case STRING -> node.textValue();
            case NUMBER -> node.numberValue();
            case BOOLEAN -> node.booleanValue();
            default -> null;
        };
    }

    /** An expanded value in the same form. */
    public static Object plain(Object value) {
        if (value instanceof Struct struct) {
            Map<String, Object> fields = new java.util.TreeMap<>();
            for (Field field : struct.schema().fields()) {
                put(fields, field.name(), plain(struct.get(field)));
            }
            return fields;
        }
        if (value instanceof List<?> list) {
            List<Object> elements = new ArrayList<>();
            list.forEach(element -> elements.add(plain(element)));
            return elements;
        }
        return value;
    }

    private static void put(Map<String, Object> fields, String name, Object value) {
        if (value != null && !value.equals(List.of())) {
            fields.put(name, value);
        }
    }

    /** The paths of all fields that are null. The elements of an array share a path. */
    public static Set<String> nulls(JsonNode document) {
        Set<String> nulls = new HashSet<>();
        collectNulls(document, "", nulls);
        return nulls;
    }

    private static void collectNulls(JsonNode node, String path, Set<String> nulls) {
        if (node.isArray()) {
            node.forEach(element -> collectNulls(element, path, nulls));
        }
        node.properties().forEach(field -> {
            String next = path + "/" + field.getKey();
            if (field.getValue().isNull()) {
                nulls.add(next);
            }
            collectNulls(field.getValue(), next, nulls);
        });
    }

    /** The paths of all fields of a schema. */
    public static Set<String> fields(Schema schema) {
        Set<String> fields = new HashSet<>();
        collectFields(schema, "", fields);
        return fields;
    }

    private static void collectFields(Schema schema, String path, Set<String> fields) {
        if (schema.type() == Schema.Type.ARRAY) {
            collectFields(schema.valueSchema(), path, fields);
        } else if (schema.type() == Schema.Type.STRUCT) {
            for (Field field : schema.fields()) {
                fields.add(path + "/" + field.name());
                collectFields(field.schema(), path + "/" + field.name(), fields);
            }
        }
    }

    /**
     * Describes a schema for comparisons. If an array contains objects of several shapes, EventRouter's order of fields
     * depends on hashes, and the objects are required instead of optional. These differences are left out.
     */
    public static String essence(Schema schema) {
        return essence(schema, false);
    }

    private static String essence(Schema schema, boolean inArray) {
        return schema == null ? "none" : schema.isOptional() + "/" + type(schema, inArray);
    }

    private static String type(Schema schema, boolean inArray) {
        String inner = switch (schema.type()) {
            case ARRAY -> type(schema.valueSchema(), true);
            case STRUCT -> {
                Stream<String> fields =
                        schema.fields().stream().map(field -> field.name() + ":" + essence(field.schema(), inArray));
                yield (inArray ? fields.sorted() : fields).toList().toString();
            }
            default -> "";
        };
        return schema.type() + "/" + schema.name() + "/" + schema.version() + inner;
    }
}
