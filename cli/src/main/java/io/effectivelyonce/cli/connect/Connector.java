package io.effectivelyonce.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration and state of a connector, as read from Connect's REST API or from a configuration file.
 *
 * @param config the options, in which references to config providers are not resolved
 * @param status the status that Connect reports; empty if the connector was read from a file
 */
public record Connector(Map<String, String> config, Optional<JsonNode> status) {
    /**
     * Matches the exceptions whose messages are safe to print. Other messages, such as those of parsers and drivers,
     * may quote a record.
     */
    private static final Pattern WITHOUT_VALUES = Pattern.compile(
            "(?m)^(?:Caused by: )?(?:io\\.effectivelyonce\\.[\\w.]+|[\\w.]+\\.(?:Connect|Config|Debezium))Exception: (.*)");

    /**
     * Matches the exception with which Kafka denies authentication or authorisation. Its message contains at most a
     * topic, a group or a producer.
     */
    private static final Pattern DENIAL = Pattern.compile(
            "(?m)^(?:Caused by: )?org\\.apache\\.kafka\\.common\\.errors\\.(\\w*Auth(?:orization|entication)Exception: .*)");

    /**
     * Matches a message of this project's own code whose second line is an option, a request or a statement to paste.
     * The group has the lines after the first.
     */
    private static final Pattern LINES_TO_PASTE =
            Pattern.compile("\\n((?:[a-z][\\w.]*=|PUT /|GRANT |\\{\"indices\")[^\\t]*)\\tat io\\.effectivelyonce\\.");

    public static final String GROUP = "consumer.override.group.id";

    /** Connect's message for a task that a converter or a transform has failed. */
    private static final String BEFORE_THE_SINK = "Tolerance exceeded in error handler";

    public String name() {
        return config.get("name");
    }

    /** Returns the path of one of the connector's resources in Connect's REST API, such as "offsets". */
    public String path(String resource) {
        return ConnectClient.path(name(), resource);
    }

    /** Returns an option's value with its references unresolved, or an empty text if the option isn't set. */
    public String written(String option) {
        return RawOptions.text(config, option);
    }

    /** Returns what the unresolved options mean, if this is one of this project's sinks. */
    public Optional<SinkTraits> traits() {
        return kind().sink().map(sink -> sink.options().traits(config));
    }

    public boolean isFromFile() {
        return status.isEmpty();
    }

    public boolean isDeployed() {
        return status.isPresent();
    }

    public ConnectorKind kind() {
        return ConnectorKind.of(written("connector.class"));
    }

    /**
     * Returns whether the connector publishes the rows of an outbox, either by polling or through Debezium with an
     * outbox router.
     */
    public boolean readsOutbox() {
        return kind() == ConnectorKind.POLLING_SOURCE || outboxRouter().isPresent();
    }

    public Optional<Map<String, String>> outboxRouter() {
        return transform("EventRouter");
    }

    /** Returns the options of the connector's first transform whose class name has this ending. */
    public Optional<Map<String, String>> transform(String typeEnding) {
        return RawOptions.list(config, "transforms").stream()
                .map(name -> ConfigFiles.under("transforms." + name + ".", config))
                .filter(options -> RawOptions.text(options, "type").endsWith(typeEnding))
                .findFirst();
    }

    /** Returns the name of a sink's consumer group, in which references to config providers are not resolved. */
    public String group() {
        String override = written(GROUP);
        return override.isEmpty() ? "connect-" + name() : override;
    }

    /** Returns whether Connect reports this state, such as RUNNING, for the connector itself. A file has no state. */
    public boolean is(String state) {
        return status.filter(node -> node.at("/connector/state").asText().equals(state))
                .isPresent();
    }

    /**
     * Returns whether the connector is stopped, failed or unassigned, so that stopping and resuming it would start
     * tasks that don't read now.
     */
    public boolean isStandingStill() {
        return !is("PAUSED") && (!is("RUNNING") || !failures().isEmpty());
    }

    /**
     * Returns whether the connector is stopped or all its tasks have failed, so that its consumer group has no member.
     */
    public boolean hasNoLiveTask() {
        return is("STOPPED") || (!failures().isEmpty() && taskStates().stream().allMatch("FAILED"::equals));
    }

    /** MirrorMaker's connectors start no task while they have nothing to copy, or if heartbeats are turned off. */
    public boolean mayNeedNoTask() {
        return is("RUNNING")
                && taskStates().isEmpty()
                && (kind() == ConnectorKind.MIRROR || written("connector.class").contains("MirrorHeartbeat"));
    }

    public List<String> taskStates() {
        return status.map(node -> node.path("tasks").findValuesAsText("state")).orElse(List.of());
    }

    /**
     * Returns the REST resources that restart each failed part. One request with {@code includeTasks} could block a
     * cluster with exactly-once support.
     */
    public List<String> restarts() {
        Stream<String> tasks = status.stream()
                .flatMap(node -> node.path("tasks").valueStream())
                .filter(task -> task.has("trace"))
                .map(task -> "tasks/" + task.path("id") + "/restart");
        return Stream.concat(is("FAILED") ? Stream.of("restart") : Stream.empty(), tasks)
                .toList();
    }

    /** Returns the reason for each failure of the connector or its tasks, without the contents of any record. */
    public List<String> failures() {
        return traces().map(
                        trace -> sendFailureIn(trace).map(SendFailure::reason).orElseGet(() -> failureIn(trace)))
                .toList();
    }

    /** Returns the lines that follow the first of the {@link #failures}, if they are meant to be pasted. */
    public List<String> linesToPaste() {
        return traces().limit(1).flatMap(Connector::linesToPasteIn).toList();
    }

    private static Stream<String> linesToPasteIn(String trace) {
        String reason = reasonIn(trace);
        int start = trace.lastIndexOf(reason);
        Matcher lines = LINES_TO_PASTE.matcher(start < 0 ? "" : trace.substring(start + reason.length()));
        if (!lines.lookingAt() || reason.contains(RecordException.BEFORE_DETAIL)) {
            return Stream.empty();
        }
        // An invalid option's value may be a secret, and may span several lines.
        String message = reason + lines.group(1);
        if (!Texts.withoutInvalidValue(message).equals(message)) {
            return Stream.empty();
        }
        return lines.group(1)
                .split(Pattern.quote(RecordException.BEFORE_DETAIL), 2)[0]
                .lines()
                .filter(line -> !line.isBlank());
    }

    /** Returns the first of the failures, if the connector is a source that could not write a record to Kafka. */
    public Optional<SendFailure> sendFailure() {
        return traces().findFirst().flatMap(this::sendFailureIn);
    }

    private Optional<SendFailure> sendFailureIn(String trace) {
        boolean isSource = status.orElseThrow().path("type").asText().equals("source");
        return isSource && !isDeniedByKafka() ? SendFailure.in(trace) : Optional.empty();
    }

    private static String failureIn(String trace) {
        // A sink puts whatever may quote the record after this separator.
        String why = reasonIn(trace).split(Pattern.quote(RecordException.BEFORE_DETAIL), 2)[0];
        String cause =
                StackTraces.rootCause(trace).map(name -> " (" + name + ")").orElse("");
        return Texts.withoutInvalidValue(why)
                .replace(BEFORE_THE_SINK, "a converter or transform can't read a record" + cause);
    }

    /**
     * Returns the innermost message that is safe to print, unless an outer message identifies a record. Without any
     * such message it returns the classes of the exception and of its root cause.
     */
    private static String reasonIn(String trace) {
        Optional<String> reason = WITHOUT_VALUES
                .matcher(trace)
                .results()
                .map(found -> found.group(1))
                .reduce((outer, inner) -> RecordPosition.namedIn(outer).isPresent() ? outer : inner);
        Matcher denial = DENIAL.matcher(trace);
        if (denial.find()) {
            // For some requests, only Connect's own exception mentions the topic.
            return reason.map(outer -> outer.replaceFirst("[.:\\s]*$", ": ")).orElse("") + denial.group(1);
        }
        return reason.orElseGet(() -> trace.split("[:\n]", 2)[0]
                + StackTraces.rootCause(trace).map(", caused by "::concat).orElse(""));
    }

    /**
     * Returns whether the connector or a task has failed because Kafka rejects its credentials or one of its requests.
     */
    public boolean isDeniedByKafka() {
        return traces().anyMatch(DENIAL.asPredicate());
    }

    /** Returns the positions of the records at which tasks have failed, each with the reason for the failure. */
    public Map<RecordPosition, String> stoppedAt() {
        Map<RecordPosition, String> reasons = new LinkedHashMap<>();
        for (String failure : failures()) {
            RecordPosition.namedIn(failure)
                    .ifPresent(position -> reasons.put(position, RecordPosition.removedFrom(failure)));
        }
        return reasons;
    }

    /**
     * Returns whether a converter or a transform has failed a task. Connect's stack trace doesn't identify the record
     * in that case.
     */
    public boolean failedBeforeTheSink() {
        return failedWith(BEFORE_THE_SINK);
    }

    /** Returns the root cause of each failure of a converter or a transform. */
    public List<String> causesBeforeTheSink() {
        return traces().filter(trace -> trace.contains(BEFORE_THE_SINK))
                .flatMap(trace -> StackTraces.rootCause(trace).stream())
                .toList();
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
