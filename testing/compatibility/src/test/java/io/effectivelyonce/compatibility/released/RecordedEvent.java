package io.effectivelyonce.compatibility.released;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/**
 * An event of the first release, read from a line of a file.
 *
 * @param outcome the expected outcome after the stored data was restored, as in the metric {@code records-total}
 * @param value the value as text; null for a tombstone
 */
record RecordedEvent(String outcome, String key, Map<String, String> headers, String value) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The outcomes whose change the changelog names as a break, by event ID. */
    private static final Map<String, String> CHANGED_OUTCOMES = Map.of("desk:4 again", "rejected");

    static List<RecordedEvent> in(ReleasedFile file) throws IOException {
        return file.lines().stream().map(RecordedEvent::of).toList();
    }

    private static RecordedEvent of(String line) {
        try {
            JsonNode event = JSON.readTree(line);
            String id = event.at("/headers/id").asText();
            return new RecordedEvent(
                    CHANGED_OUTCOMES.getOrDefault(id, event.path("outcome").asText()),
                    event.path("key").asText(),
                    JSON.convertValue(event.path("headers"), new TypeReference<>() {}),
                    event.path("value").isNull() ? null : event.path("value").toString());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(line, e);
        }
    }

    /** Whether the event was delivered before the data was stored, or is older than the stored data. */
    boolean isReplay() {
        return outcome.equals("duplicate") || outcome.equals("stale");
    }
}
