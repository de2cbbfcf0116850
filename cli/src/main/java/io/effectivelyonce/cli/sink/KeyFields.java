package io.effectivelyonce.cli.sink;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;

/** Turns the converted key of a record into text. */
final class KeyFields {
    private KeyFields() {}

    /** Kafka's JsonConverter returns a hash map for a key without a schema, so only the bytes have the order. */
    static Object inWrittenOrder(Object key, byte[] written) {
        if (!(key instanceof Map<?, ?> fields) || fields.size() < 2 || written == null) {
            return key;
        }
        try {
            Map<Object, Object> ordered = new LinkedHashMap<>(JsonObjects.lenientObject(written));
            if (!ordered.keySet().equals(fields.keySet())) {
                return key;
            }
            ordered.putAll(fields);
            return ordered;
        } catch (IOException notJson) {
            return key;
        }
    }

    /** Returns the texts of the fields in their order, or none if the key is neither a struct nor a map. */
    static Map<String, String> byName(Object key) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (key instanceof Struct struct) {
            struct.schema()
                    .fields()
                    .forEach(field -> texts.put(field.name(), valueText(struct.getWithoutDefault(field.name()))));
        } else if (key instanceof Map<?, ?> map) {
            map.forEach((name, value) -> texts.put(String.valueOf(name), valueText(value)));
        }
        return texts;
    }

    static String text(Object key) {
        return key instanceof Struct || key instanceof Map
                ? String.join(",", byName(key).values())
                : valueText(key);
    }

    /** Bytes get the text that they have as a document ID. */
    private static String valueText(Object value) {
        return ConnectValues.isBytes(value) ? ConnectValues.idText(ConnectValues.bytes(value)) : String.valueOf(value);
    }
}
