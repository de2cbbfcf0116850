package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * The client for Kafka Connect's REST API. Each of its changes is idempotent, so an interrupted subcommand can be run
 * again.
 */
public final class ConnectClient {
    private static final Duration STATE_CHANGE = Duration.ofMinutes(2);

    private final ConnectHttp http;

    public ConnectClient(ConnectHttp http) {
        this.http = http;
    }

    /** A starting worker lists no connectors, so an empty list counts only once the worker has started. */
    public List<Connector> connectors() {
        List<Connector> listed = list();
        if (!listed.isEmpty()) {
            return listed;
        }
        http.requireStarted();
        return list();
    }

    private List<Connector> list() {
        return http.get("/connectors?expand=info&expand=status")
                .valueStream()
                // Connect lists a connector that is being deleted without its configuration.
                .filter(each -> each.at("/info/config").has("name"))
                .map(each ->
                        new Connector(ConfigFiles.options(each.at("/info/config")), Optional.of(each.path("status"))))
                .sorted(Comparator.comparing(Connector::name))
                .toList();
    }

    public Connector connector(String name) {
        List<Connector> all = connectors();
        return all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException("there is no connector '" + name + "'; Connect has " + all));
    }

    /** Returns the names of the options that the workers' version of a converter, transform or predicate has. */
    public Set<String> options(String className) {
        return Set.copyOf(http.get("/connector-plugins/" + URLEncoder.encode(className, UTF_8) + "/config")
                .findValuesAsText("name"));
    }

    /** Returns the version of Kafka that the answering worker runs, such as {@code 3.9.1}. */
    public String version() {
        return http.get("/").path("version").asText();
    }

    /** Returns the versions of a plugin class that are installed on the workers. */
    public List<String> versions(String className) {
        return http.get("/connector-plugins?connectorsOnly=false")
                .valueStream()
                .filter(plugin -> plugin.path("class").asText().equals(className))
                .map(plugin -> plugin.path("version").asText())
                .toList();
    }

    /** Returns the topics that a connector has used, as far as Connect has tracked them. */
    public List<String> topics(String name) {
        return http.get(path(name, "topics"))
                .path(name)
                .path("topics")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Returns the offsets that a source connector has committed, one for each of its source partitions. */
    public List<JsonNode> offsets(String name) {
        return http.get(path(name, "offsets"))
                .path("offsets")
                .valueStream()
                .map(each -> each.path("offset"))
                .toList();
    }

    /**
     * Fails if Kafka refuses the admin client with which Connect changes a sink's offsets. A refused change would come
     * too late, because Connect lets the sink change the offsets in its database before it asks Kafka.
     */
    public void requireAccessToOffsets(Connector sink) {
        try {
            http.get(path(sink.name(), "offsets"));
        } catch (CommandException e) {
            throw e.followedBy("Nothing was changed. " + grantForOffsets(sink));
        }
    }

    /**
     * Stops a connector for some work, and leaves it stopped if the work succeeds. After a failure the connector
     * returns to its earlier state, and the error says in which state it is.
     *
     * @param mayResumeAfterFailure returns false once the work has done something that the connector's tasks would do
     *     again
     */
    public void stopFor(Connector before, Runnable work, BooleanSupplier mayResumeAfterFailure) {
        try {
            stop(before.name());
            work.run();
        } catch (RuntimeException e) {
            String state = before.is("STOPPED") || !mayResumeAfterFailure.getAsBoolean()
                    ? before + " stays stopped"
                    : restoreAndDescribe(before);
            if (e instanceof KafkaException failure) {
                throw new CommandException(Texts.reasonOf(failure)).followedBy(state);
            }
            throw e instanceof CommandException failure ? failure.followedBy(state) : e;
        }
    }

    private String restoreAndDescribe(Connector before) {
        try {
            return before + (restore(before) ? " was resumed" : " is paused again");
        } catch (CommandException e) {
            return e.getMessage();
        }
    }

    /** Stops a connector, and returns when its tasks have ended. */
    private void stop(String name) {
        changeState(
                name,
                "stop",
                "stopped",
                now -> now.is("STOPPED") && now.taskStates().isEmpty());
    }

    public void resume(String name) {
        leaveStoppedState(name, "resume", "resumed", now -> !now.is("STOPPED") && !now.is("PAUSED"));
    }

    /**
     * Returns a stopped connector to its earlier state, which is either paused or running. Returns whether the
     * connector runs.
     */
    public boolean restore(Connector before) {
        if (!before.is("PAUSED")) {
            resume(before.name());
            return true;
        }
        leaveStoppedState(before.name(), "pause", "paused", now -> now.is("PAUSED"));
        return false;
    }

    public void restartFailed(String name) {
        connector(name).restarts().forEach(resource -> http.send("POST", path(name, resource), null));
    }

    public void configure(String name, Map<String, String> config) {
        http.send("PUT", path(name, "config"), config);
    }

    /**
     * Sets the offsets of a stopped sink. The request goes through Connect, so that the sink also updates the offsets
     * stored in its database.
     */
    public void moveOffsets(Connector sink, List<RecordPosition> places) {
        List<Object> offsets = new ArrayList<>();
        for (RecordPosition position : places) {
            TopicPartition partition = position.partition();
            Object named = Map.of("kafka_topic", partition.topic(), "kafka_partition", partition.partition());
            offsets.add(Map.of("partition", named, "offset", Map.of("kafka_offset", position.offset())));
        }
        try {
            http.send("PATCH", path(sink.name(), "offsets"), Map.of("offsets", offsets));
        } catch (CommandException e) {
            throw e.followedBy(grantForOffsets(sink));
        }
    }

    /** Connect's response doesn't say whether Kafka has refused the request; only the worker's log does. */
    private static String grantForOffsets(Connector sink) {
        return "If Kafka has ACLs, the principal in the connector's admin.override.*, or else the worker's, needs Read"
                + " on group " + sink.group() + " and on the sink's topics";
    }

    private void leaveStoppedState(String name, String action, String done, Predicate<Connector> condition) {
        try {
            changeState(name, action, done, condition);
        } catch (CommandException e) {
            throw e.followedBy(name + " may still be stopped; if so, PUT " + path(name, action));
        }
    }

    /**
     * Requests a change of state, and waits until Connect reports it.
     *
     * @param action the REST resource, such as "stop"
     * @param done the action's participle for the error message, such as "stopped"
     */
    private void changeState(String name, String action, String done, Predicate<Connector> condition) {
        http.send("PUT", path(name, action), null);
        Supplier<Optional<Connector>> reached = () -> connectors().stream()
                .filter(each -> each.name().equals(name) && condition.test(each))
                .findAny();
        if (Polling.until(STATE_CHANGE, reached).isEmpty()) {
            throw new CommandException(
                    name + " has not " + done + " in time; see the workers' logs, and run the command again");
        }
    }

    /** An asterisk is encoded too, because messages print the path, and a shell would expand it. */
    static String path(String name, String resource) {
        return "/connectors/"
                + URLEncoder.encode(name, UTF_8).replace("+", "%20").replace("*", "%2A") + "/" + resource;
    }
}
