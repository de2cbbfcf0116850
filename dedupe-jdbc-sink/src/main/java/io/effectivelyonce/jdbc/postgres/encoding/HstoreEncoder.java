package io.effectivelyonce.jdbc.postgres.encoding;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.TextValidator;
import io.effectivelyonce.sink.json.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.kafka.connect.data.Schema;

/** Encodes maps and JSON objects for the server's type {@code hstore}. */
final class HstoreEncoder {
    private static final JsonFactory JSON = JsonText.factory().build();
    private static final PostgresType TEXT = new PostgresType("text");

    private HstoreEncoder() {}

    /** @param schema the schema of the map; null if the map has none */
    static String of(Schema schema, Map<?, ?> map) {
        Schema each = schema == null ? null : schema.valueSchema();
        StringJoiner literal = new StringJoiner(",");
        map.forEach((key, value) -> literal.add(pair(String.valueOf(key), ValueEncoder.of(each, value, TEXT))));
        return literal.toString();
    }

    /** Converts a JSON object, which is how Debezium represents hstore by default. */
    static String ofJson(String object) {
        StringJoiner literal = new StringJoiner(",");
        try (JsonParser json = JSON.createParser(object)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String key = json.currentName();
                JsonToken value = json.nextToken();
                if (value.isStructStart()) {
                    throw new RecordException(
                            "a JSON object contains a nested object or array, which hstore can't hold; make the"
                                    + " column jsonb, or flatten the object");
                }
                literal.add(pair(key, value == JsonToken.VALUE_NULL ? null : json.getText()));
            }
            if (json.currentToken() != JsonToken.END_OBJECT || json.nextToken() != null) {
                throw invalidJson();
            }
        } catch (JsonProcessingException e) {
            throw invalidJson();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return literal.toString();
    }

    private static RecordException invalidJson() {
        return new RecordException(
                "a string begins with { but isn't a JSON object, where the database expects hstore; send an"
                        + " object, or pairs such as \"a\"=>\"1\"");
    }

    private static String pair(String key, String value) {
        return element(key) + "=>" + element(value);
    }

    private static String element(String text) {
        return ValueEncoder.element(text == null ? null : TextValidator.requireValid("a string", text));
    }
}
