package io.effectivelyonce.sink.selector;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes JSON that has reached the sink unparsed, as a string or bytes, so that a selector finds no fields in it.
 */
final class UnparsedJson {
    private static final String CONVERTER = ".converter=io.effectivelyonce.sink.json.ExactJsonConverter";
    private static final String OPTION = "expand.json.fields";
    private static final JsonFactory JSON = new JsonFactory();

    private UnparsedJson() {}

    /** Returns the field names of a JSON object, or of its payload if it has a schema. Other text has none. */
    static List<String> fieldNames(String text) {
        try (JsonParser json = JSON.createParser(text)) {
            return json.nextToken() == JsonToken.START_OBJECT ? fieldNames(json) : List.of();
        } catch (IOException notJson) {
            return List.of();
        }
    }

    private static List<String> fieldNames(JsonParser json) throws IOException {
        List<String> names = new ArrayList<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            names.add(name);
            if (json.nextToken() == JsonToken.START_OBJECT && names.equals(List.of("schema", "payload"))) {
                return fieldNames(json);
            }
            json.skipChildren();
        }
        return names;
    }

    /** Returns whether the value is text that begins and ends as a JSON object or array does. */
    static boolean is(Object value) {
        String text = value instanceof String whole ? whole.strip() : "";
        return (text.startsWith("{") && text.endsWith("}")) || (text.startsWith("[") && text.endsWith("]"));
    }

    /** Returns the hint for a whole key or value that is text or bytes. */
    static String hintForWhole(SelectorRoot root, boolean isText) {
        String part = root.word();
        return "the record's " + part + " has no fields: it is "
                + (isText ? "text, as StringConverter" : "bytes, as ByteArrayConverter") + " reads it; for JSON set "
                + part + CONVERTER
                + (isText ? ", and " + part + ".converter." + OPTION + "=. if it was encoded twice" : "");
    }

    /** Returns the hint for JSON text at this path. */
    static String hintForPart(SelectorRoot root, List<String> path) {
        String part = root.word();
        String found = (path.isEmpty() ? part : part + "." + String.join(".", path)) + " is JSON inside text";
        return path.size() == 1 && (root == SelectorRoot.KEY || root == SelectorRoot.VALUE)
                ? found + "; set " + part + CONVERTER + ", and list '" + path.get(0) + "' in " + part + ".converter."
                        + OPTION
                : found + ", and ExactJsonConverter's " + OPTION + " reads only top-level fields of a key or a value;"
                        + " have the producer send it as such a field";
    }
}
