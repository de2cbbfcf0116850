package io.effectivelyonce.http.delivery;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.httpcommon.HttpResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises a complete JSON response that reports a failure at its top level: {@code ok} or {@code success} is false,
 * or GraphQL's {@code errors} come without {@code data}.
 */
final class ReportedFailures {
    private static final JsonFactory JSON = new JsonFactory();

    /** Only the few responses that match this are parsed. */
    private static final Pattern CANDIDATE = Pattern.compile(":\\s*+false|\"errors\"");

    private static final Set<String> GRAPHQL_FIELDS_WITHOUT_DATA = Set.of("errors", "extensions");

    private ReportedFailures() {}

    /**
     * Returns the field that reports the failure, spelt as in the response, so that a response rule can match it. It
     * never contains a value that could come from a record.
     */
    static Optional<String> in(HttpResult.Response response) {
        String body = new String(response.body(), StandardCharsets.UTF_8);
        if (!response.isComplete() || !CANDIDATE.matcher(body).find()) {
            return Optional.empty();
        }
        Map<String, JsonToken> fields = topLevelFields(response.body());
        for (String flag : List.of("ok", "success")) {
            if (fields.get(flag) == JsonToken.VALUE_FALSE) {
                return Optional.of(spelling(body, flag, "false", "false"));
            }
        }
        if (fields.get("errors") != JsonToken.START_ARRAY) {
            return Optional.empty();
        }
        if (fields.get("data") == JsonToken.VALUE_NULL) {
            return Optional.of(spelling(body, "data", "null", "null"));
        }
        // The text includes the start of the first error, because a success may have an empty array.
        return GRAPHQL_FIELDS_WITHOUT_DATA.containsAll(fields.keySet())
                ? Optional.of(spelling(body, "errors", "\\[ *+[{\"]", "[{"))
                : Optional.empty();
    }

    /** Returns the first token of each field's value, except for empty arrays; nothing unless the body is an object. */
    private static Map<String, JsonToken> topLevelFields(byte[] body) {
        Map<String, JsonToken> fields = new HashMap<>();
        try (JsonParser json = JSON.createParser(body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Map.of();
            }
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                JsonToken value = json.nextToken();
                if (value != JsonToken.START_ARRAY || skipElements(json) > 0) {
                    fields.put(name, value);
                    json.skipChildren();
                }
            }
            return fields;
        } catch (IOException e) {
            return Map.of();
        }
    }

    private static int skipElements(JsonParser array) throws IOException {
        int count = 0;
        while (array.nextToken() != JsonToken.END_ARRAY) {
            array.skipChildren();
            count++;
        }
        return count;
    }

    /** Returns the compact form if the response has the field on several lines. */
    private static String spelling(String body, String field, String valuePattern, String compactValue) {
        Matcher found =
                Pattern.compile('"' + field + "\" *+: *+" + valuePattern).matcher(body);
        return found.find() ? found.group() : '"' + field + "\":" + compactValue;
    }
}
