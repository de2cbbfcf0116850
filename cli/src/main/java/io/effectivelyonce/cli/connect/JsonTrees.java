package io.effectivelyonce.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Reads JSON without Jackson's {@code ObjectMapper}, which takes longer to load than Connect takes to answer. */
final class JsonTrees {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {}

    static JsonNode parse(String text) throws IOException {
        return text.isBlank() ? NODES.missingNode() : node(JsonObjects.value(text));
    }

    private static JsonNode node(Object value) {
        if (value instanceof Map<?, ?> members) {
            ObjectNode object = NODES.objectNode();
            members.forEach((name, member) -> object.set(name.toString(), node(member)));
            return object;
        }
        if (value instanceof List<?> elements) {
            return NODES.arrayNode()
                    .addAll(elements.stream().map(JsonTrees::node).toList());
        }
        if (value instanceof Number) {
            return NODES.numberNode(new BigDecimal(value.toString()));
        }
        if (value instanceof Boolean truth) {
            return NODES.booleanNode(truth);
        }
        return value == null ? NODES.nullNode() : NODES.textNode(value.toString());
    }
}
