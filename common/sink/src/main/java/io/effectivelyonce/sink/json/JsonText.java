package io.effectivelyonce.sink.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.io.Reader;

/** Checks JSON that is sent unchanged. It sets no size limits, because the server has its own. */
public final class JsonText {
    private static final JsonFactory JSON = factory()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();

    /** The first token of a string, whether the string has a single value, and how many levels its first value has. */
    public record Content(JsonToken first, boolean single, int depth) {}

    private JsonText() {}

    /**
     * Begins a factory for parsers of records. Jackson remembers only a few thousand names, and by default it would
     * intern all names of a wider record again for each record, which takes several times as long as the parsing.
     */
    public static JsonFactoryBuilder factory() {
        return new JsonFactoryBuilder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES);
    }

    /**
     * Reads the first JSON value of the text completely.
     *
     * @throws IOException if it is not well-formed
     */
    public static Content check(Reader text) throws IOException {
        try (JsonParser parser = JSON.createParser(text)) {
            JsonToken first = parser.nextToken();
            int depth = 0;
            while (!parser.getParsingContext().inRoot()) {
                depth = Math.max(depth, parser.getParsingContext().getNestingDepth());
                parser.nextToken();
            }
            return new Content(first, first != null && parser.nextToken() == null, depth);
        }
    }

    /**
     * Says where a string is not JSON, or which limit it exceeds. The parser's own messages are not used, because they
     * quote the text.
     */
    public static String problem(IOException e) {
        if (e instanceof StreamConstraintsException limit) {
            return "exceeds a limit for JSON: " + limit.getOriginalMessage().replaceFirst(", from `.*`", "");
        }
        JsonLocation at = e instanceof JsonProcessingException syntax ? syntax.getLocation() : null;
        return "is not valid JSON" + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr());
    }

    /** Replaces line breaks with spaces. In JSON they can only occur between values. */
    public static void join(byte[] lines) {
        for (int i = 0; i < lines.length; i++) {
            if (lines[i] == '\n' || lines[i] == '\r') {
                lines[i] = ' ';
            }
        }
    }
}
