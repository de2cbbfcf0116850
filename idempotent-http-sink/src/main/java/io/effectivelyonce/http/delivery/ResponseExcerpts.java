package io.effectivelyonce.http.delivery;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Extracts the configured parts of responses: fields of a successful response for the delivery table, and the beginning
 * of an error response for the dead letter.
 */
final class ResponseExcerpts {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String HEADER = "header.";
    private static final int MAX_FIELD_LENGTH = 1_024;
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cc}[\\p{Cc} ]*");

    private final List<String> fields;
    private final int maxErrorLength;

    ResponseExcerpts(HttpSinkConfig config) {
        this.fields =
                config.deliveryTable().map(DeliveryTableConfig::responseFields).orElse(List.of());
        this.maxErrorLength = config.maxErrorLength();
    }

    Optional<String> ofFailure(byte[] body) {
        return Optional.of(line(new String(body, StandardCharsets.UTF_8), maxErrorLength))
                .filter(text -> !text.isEmpty());
    }

    /** A JSON object with the text of each field; null for one that the response lacks. */
    Optional<String> ofSuccess(Function<String, Optional<String>> header, byte[] body) {
        if (fields.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> found = new LinkedHashMap<>();
        for (String field : fields) {
            Optional<String> value =
                    field.startsWith(HEADER) ? header.apply(field.substring(HEADER.length())) : find(body, field);
            found.put(field, value.map(text -> line(text, MAX_FIELD_LENGTH)).orElse(null));
        }
        return Optional.of(JsonObjects.text(found));
    }

    private static Optional<String> find(byte[] body, String field) {
        TokenFilter path = new JsonPointerBasedFilter("/" + field.replace('.', '/'));
        try (JsonParser json = new FilteringParserDelegate(
                JSON.createParser(body), path, TokenFilter.Inclusion.ONLY_INCLUDE_ALL, false)) {
            return json.nextToken() == null ? Optional.empty() : Optional.ofNullable(json.getValueAsString());
        } catch (IOException e) {
            return Optional.empty(); // the request has succeeded, whatever its response contains
        }
    }

    private static String line(String text, int maxLength) {
        return CONTROL_CHARACTERS
                .matcher(text.substring(0, Math.min(text.length(), maxLength)))
                .replaceAll(" ")
                .strip();
    }
}
