package io.effectivelyonce.outbox.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads the members of a JSON object, each with its original text. Their content is not parsed, so that no number is
 * rounded and no nested document is reformatted.
 */
public final class JsonObjectReader {
    /** The type of a member. */
    public enum Kind {
        TEXT,
        NUMBER,
        BOOLEAN,
        NULL,
        /** An object or an array. */
        DOCUMENT
    }

    /**
     * A member of the object.
     *
     * @param text the content of a string; for other types the text in the document; null for a JSON null
     */
    public record Member(Kind kind, String text) {}

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private JsonObjectReader() {}

    /**
     * The members in the order of the document.
     *
     * @throws UnusableJsonException if the text is not a single JSON object with unique names
     */
    public static Map<String, Member> of(String document) {
        try (JsonParser parser = JSON.createParser(document)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new UnusableJsonException("text that is not a JSON object");
            }
            Map<String, Member> members = new LinkedHashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = UnusableJsonException.requireWhole(parser.currentName());
                members.put(name, member(parser, document));
            }
            if (parser.nextToken() != null) {
                throw new UnusableJsonException("more data after the JSON object");
            }
            return members;
        } catch (IOException e) {
            throw new UnusableJsonException("text that is not a valid JSON object with unique names");
        }
    }

    private static Member member(JsonParser parser, String document) throws IOException {
        return switch (parser.nextToken()) {
            case VALUE_STRING -> new Member(Kind.TEXT, UnusableJsonException.requireWhole(parser.getText()));
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Member(Kind.NUMBER, parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> new Member(Kind.BOOLEAN, parser.getText());
            case VALUE_NULL -> new Member(Kind.NULL, null);
            default -> {
                int start = (int) parser.currentTokenLocation().getCharOffset();
                parser.skipChildren();
                int end = (int) parser.currentLocation().getCharOffset();
                yield new Member(Kind.DOCUMENT, document.substring(start, end));
            }
        };
    }
}
