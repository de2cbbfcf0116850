package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What the commands ask of Connect. Each change can be repeated. */
public final class ConnectClient {
    private static final Duration STATE_CHANGE = Duration.ofMinutes(2);

    private final ConnectHttp http;

    public ConnectClient(ConnectHttp http) {
        this.http = http;
    }

    public List<Connector> connectors() {
        return http.get("/connectors?expand=info&expand=status")
                .valueStream()
                // one that is just being deleted is listed without its configuration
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

    /** The options that the workers' version of a converter, transform or predicate has. */
    public Set<String> options(String className) {
        return Set.copyOf(http.get("/connector-plugins/" + URLEncoder.encode(className, UTF_8) + "/config")
                .findValuesAsText("name"));
    }

    /** The installed versions of a plugin's class. */
    public List<String> versions(String className) {
        return http.get("/connector-plugins?connectorsOnly=false")
                .valueStream()
                .filter(plugin -> plugin.path("class").asText().equals(className))
                .map(plugin -> plugin.path("version").asText())
                .toList();
    }

    /** The topics that a connector has used, as far as Connect has tracked them. */
    public List<String> topics(String name) {
        return http.get(path(name, "topics"))
                .path(name)
                .path("topics")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** The offsets that a source has committed, one for each of its partitions. */
    public List<JsonNode> offsets(String name) {
        return http.get(path(name, "offsets"))
                .path("offsets")
                .valueStream()
                .map(each -> each.path("offset"))
                .toList();
    }

    /** Returns when its tasks have ended. */
    public void stop(String name) {
        http.send("PUT", path(name, "stop"), null);
        awaitState(
                name,
                "stopped",
                connector -> connector.is("STOPPED") && connector.taskStates().isEmpty());
    }

    public void resume(String name) {
        http.send("PUT", path(name, "resume"), null);
        awaitState(name, "resumed", connector -> !connector.is("STOPPED") && !connector.is("PAUSED"));
    }

    /** Lets a stopped connector go on as it was: paused if it was paused, and otherwise running. Returns whether it runs. */
    public boolean restore(Connector before) {
        if (!before.is("PAUSED")) {
            resume(before.name());
            return true;
        }
        http.send("PUT", path(before.name(), "pause"), null);
        awaitState(before.name(), "paused", connector -> connector.is("PAUSED"));
        return false;
    }

    public void restartFailed(String name) {
        http.send("POST", path(name, "restart?includeTasks=true&onlyFailed=true"), null);
    }

    public void configure(String name, Map<String, String> config) {
        http.send("PUT", path(name, "config"), config);
    }

    /** Lets a stopped sink continue at these places. Through Connect, the sink also moves the offsets in its database. */
    public void moveOffsets(String name, List<RecordPosition> targets) {
        List<Map<String, Object>> offsets = targets.stream()
                .map(position -> Map.<String, Object>of(
                        "partition",
                                Map.of(
                                        "kafka_topic",
                                        position.partition().topic(),
                                        "kafka_partition",
                                        position.partition().partition()),
                        "offset", Map.of("kafka_offset", position.offset())))
                .toList();
        http.send("PATCH", path(name, "offsets"), Map.of("offsets", offsets));
    }

    private void awaitState(String name, String done, Predicate<Connector> condition) {
        if (Polling.until(
                        STATE_CHANGE,
                        () -> connectors().stream()
                                .filter(each -> each.name().equals(name))
                                .filter(condition)
                                .findAny())
                .isEmpty()) {
            throw new CommandException(
                    name + " has not " + done + " in time; see the workers' logs, and run the command again");
        }
    }

    private static String path(String name, String resource) {
        return "/connectors/" + URLEncoder.encode(name, UTF_8).replace("+", "%20") + "/" + resource;
    }
}
