package io.effectivelyonce.outbox.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;

/**
 * Limits the two parts of an expansion that can grow quadratically with the document's size, before they allocate
 * memory.
 */
final class ExpansionLimits {
    /** Even at one byte for each field, such an event has twice the size that Kafka takes by default. */
    private static final long MAX_ADDED_FIELDS = 2_000_000;

    private static final long MAX_PATH_CHARACTERS = 20_000_000;

    private ExpansionLimits() {}

    /** Each object in an array gets the fields of all the others. */
    static void checkAddedFields(JsonNode document, Schema schema, FieldNameAdjuster names) {
        if (addedFields(document, schema, names) > MAX_ADDED_FIELDS) {
            throw new OversizedExpansionException(
                    "arrays whose objects lack more than " + MAX_ADDED_FIELDS + " of each other's fields");
        }
    }

    private static long addedFields(JsonNode node, Schema schema, FieldNameAdjuster names) {
        long added = 0;
        if (node.isArray()) {
            for (JsonNode element : node) {
                added += addedFields(element, schema.valueSchema(), names);
            }
        } else if (node.isObject()) {
            added = Math.max(0, schema.fields().size() - node.size());
            for (Map.Entry<String, JsonNode> member : node.properties()) {
                Field field = member.getValue().isContainerNode() ? schema.field(names.adjust(member.getKey())) : null;
                added += field == null ? 0 : addedFields(member.getValue(), field.schema(), names);
            }
        }
        return added;
    }

    /** The name of a struct's schema repeats the names of all its parents. */
    static void checkPaths(JsonShape document) {
        if (pathCharacters(document, 0) > MAX_PATH_CHARACTERS) {
            throw new OversizedExpansionException(
                    "fields whose paths have more than " + MAX_PATH_CHARACTERS + " characters in all");
        }
    }

    private static long pathCharacters(JsonShape shape, long pathLength) {
        if (shape instanceof JsonShape.Array array) {
            return pathCharacters(array.element(), pathLength);
        }
        long characters = pathLength;
        if (shape instanceof JsonShape.Fields fields) {
            for (JsonShape.Member member : fields.members()) {
                characters += pathCharacters(
                        member.shape(), pathLength + member.name().length());
            }
        }
        return characters;
    }
}
