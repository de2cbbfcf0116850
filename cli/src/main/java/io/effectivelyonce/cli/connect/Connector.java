package io.effectivelyonce.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.source.PollingOutboxSourceConnector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A connector as Connect or a file describes it.
 *
 * @param config with its references to secrets unresolved
 * @param status Connect's status; empty for a file
 */
public record Connector(Map<String, String> config, Optional<JsonNode> status) {
    /** The messages of other exceptions, such as those of parsers and drivers, may quote a record. */
    private static final Pattern WITHOUT_VALUES = Pattern.compile(
            "(?m)^(?:Caused by: )?(?:io\\.effectivelyonce\\.[\\w.]+|[\\w.]+\\.(?:Connect|Config|Debezium))Exception: (.*)");

    private static final String BEFORE_THE_SINK = "Tolerance exceeded in error handler";

    public String name() {
        return config.get("name");
    }

    public String className() {
        return OptionText.text(config, "connector.class");
    }

    /** Whether the connector is outbox-source, which polls an outbox table. */
    public boolean pollsOutbox() {
        return Plugins.names(className(), PollingOutboxSourceConnector.class, "Connector");
    }

    /** The consumer group of a sink, with any reference to a secret unresolved. */
    public String group() {
        String own = OptionText.text(config, "consumer.override.group.id");
        return own.isEmpty() ? "connect-" + name() : own;
    }

    public boolean is(String state) {
        return status.filter(node -> node.at("/connector/state").asText().equals(state))
                .isPresent();
    }

    /** Whether stopping and resuming it makes tasks read that don't read now. */
    public boolean isStandingStill() {
        return !is("PAUSED") && (!is("RUNNING") || !failures().isEmpty());
    }

    /** Whether it is stopped or all its tasks have failed, so that its group has no member. */
    public boolean hasNoLiveTask() {
        return is("STOPPED") || (!failures().isEmpty() && taskStates().stream().allMatch("FAILED"::equals));
    }

    public List<String> taskStates() {
        return status.map(node -> node.path("tasks").findValuesAsText("state")).orElse(List.of());
    }

    /** Why the connector or its tasks have failed. */
    public List<String> failures() {
        return traces().map(trace -> WITHOUT_VALUES
                        .matcher(trace)
                        .results()
                        .map(found -> found.group(1))
                        .reduce((outer, inner) -> RecordPosition.namedIn(outer).isPresent() ? outer : inner)
                        .orElseGet(() -> trace.split("[:\n]", 2)[0]))
                .map(why -> why.split(Pattern.quote(RecordException.BEFORE_DETAIL), 2)[0])
                .map(Texts::withoutInvalidValue)
                .map(why -> why.replace(BEFORE_THE_SINK, "a converter or transform can't read a record"))
                .toList();
    }

    /** The records that the failures of tasks name, each with the reason of the failure. */
    public Map<RecordPosition, String> stoppedAt() {
        Map<RecordPosition, String> reasons = new LinkedHashMap<>();
        for (String failure : failures()) {
            RecordPosition.namedIn(failure)
                    .ifPresent(position -> reasons.put(position, RecordPosition.removedFrom(failure)));
        }
        return reasons;
    }

    /** Whether a converter or transform has stopped a task, in which case Connect names no record. */
    public boolean failedBeforeTheSink() {
        return failedWith(BEFORE_THE_SINK);
    }

    public boolean failedWith(String partOfTrace) {
        return traces().anyMatch(trace -> trace.contains(partOfTrace));
    }

    private Stream<String> traces() {
        return status.stream().flatMap(node -> node.findValuesAsText("trace").stream());
    }

    @Override
    public String toString() {
        return name();
    }
}
