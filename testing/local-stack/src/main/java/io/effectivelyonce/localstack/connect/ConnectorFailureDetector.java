package io.effectivelyonce.localstack.connect;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects that a connector or one of its tasks has failed. The failure must last for a second, because after a repair
 * the worker returns the old state for a moment. A failure that exists from the first check on may be the one that was
 * just repaired, and must last longer.
 */
final class ConnectorFailureDetector {
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);
    private static final Duration MIN_DURATION_FROM_START = Duration.ofSeconds(30);

    private final String connector;
    private Duration minDuration = MIN_DURATION_FROM_START;
    private long since;
    private boolean seen;

    ConnectorFailureDetector(String connector) {
        this.connector = connector;
    }

    void look(JsonNode status) {
        List<JsonNode> parts = new ArrayList<>(List.of(status.path("connector")));
        status.path("tasks").forEach(parts::add);
        parts.stream()
                .filter(part -> ConnectRest.is(part, "FAILED"))
                .findFirst()
                .ifPresentOrElse(this::failed, this::recovered);
    }

    private void recovered() {
        seen = false;
        minDuration = MIN_DURATION;
    }

    private void failed(JsonNode part) {
        if (!seen) {
            seen = true;
            since = System.nanoTime();
        } else if (System.nanoTime() - since > minDuration.toNanos()) {
            String which = part.has("id") ? "task " + part.get("id") : "the connector";
            throw new RestFailedException(
                    0,
                    connector + ": " + which + " has failed: "
                            + part.path("trace").asText());
        }
    }
}
