package io.effectivelyonce.compatibility.released;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;

/** Cuts values out of JSON as they are written, because a parsed number doesn't show its digits and exponent. */
final class RawJson {
    private static final JsonFactory JSON = new JsonFactory();

    private RawJson() {}

    static String field(String object, String name) throws IOException {
        try (JsonParser json = JSON.createParser(object)) {
            json.nextToken();
            for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                json.nextToken();
                int start = (int) json.currentTokenLocation().getCharOffset();
                json.skipChildren().finishToken();
                if (field.equals(name)) {
                    return object.substring(start, (int) json.currentLocation().getCharOffset());
                }
            }
        }
        throw new AssertionError(name + " is missing in " + object);
    }
}
