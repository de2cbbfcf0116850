package io.effectivelyonce.elasticsearch.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.json.JsonText;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Adds {@code @timestamp}, which a data stream requires, to a document that lacks it. It edits the JSON text directly,
 * so that everything else is preserved.
 */
final class TimestampField {
    private static final String NAME = "@timestamp";
    private static final JsonFactory JSON = JsonText.factory().build();

    private final List<String> sources;

    /** @param sources the fields to take it from, before the record's timestamp */
    TimestampField(List<String> sources) {
        this.sources = sources;
    }

    /** A document without any time is left for the server to refuse. */
    BulkOperation addTo(BulkOperation operation, SinkRecord record) {
        String document = operation.document();
        try {
            Map<String, Object> members = members(document);
            if (members.containsKey(NAME)) {
                return operation;
            }
            Optional<Object> time = sources.stream()
                    .map(members::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .or(() -> timeOf(record));
            if (time.isEmpty()) {
                return operation;
            }
            String added = "{\"" + NAME + "\":" + JsonObjects.text(time.get()) + (members.isEmpty() ? "" : ",");
            return operation.withDocument(
                    (added + document.substring(document.indexOf('{') + 1)).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            return operation; // beyond the parser's limits
        }
    }

    private static Optional<Instant> timeOf(SinkRecord record) {
        RestampedRecord.refuseIfRestamped(record, "a document without " + NAME + ", which a data stream requires,");
        return Optional.ofNullable(record.timestamp()).map(Instant::ofEpochMilli);
    }

    /** The names at the top level. Only the sources have values, and only those that can be a time. */
    private Map<String, Object> members(String document) throws IOException {
        Map<String, Object> members = new HashMap<>();
        try (JsonParser json = JSON.createParser(document)) {
            json.nextToken();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                JsonToken value = json.nextToken();
                boolean time = sources.contains(name) && (value == JsonToken.VALUE_STRING || value.isNumeric());
                members.put(name, time ? json.getText() : null);
                json.skipChildren();
            }
        }
        return members;
    }
}
