package io.effectivelyonce.localstack.connect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.localstack.server.Wait;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * A client of a Connect worker's REST interface. Requests are repeated for up to a minute while the worker is starting,
 * its cluster is rebalancing, its broker is unavailable, or a connector's validation got no response from the
 * connector's own server. If the worker refuses a request, a {@link RestFailedException} is thrown at once.
 */
public final class ConnectRest {
    private static final Duration CHANGE = Duration.ofMinutes(3);
    private static final Duration VALIDATION = Duration.ofSeconds(60);
    private static final int NOT_FOUND = 404;

    private final RestClient client;

    ConnectRest(String url, RestAccess access) {
        this.client = new RestClient(url, access);
    }

    /**
     * Creates or updates a connector from a JSON document {@code {"name": ..., "config": {...}}}, and returns its name.
     */
    public String put(String document) {
        JsonNode read = parse(document);
        String name = read.path("name").asText();
        if (name.isEmpty() || !read.path("config").isObject()) {
            throw new IllegalArgumentException("A connector's document has a name and a config: " + read.fieldNames());
        }
        configure(name, read.get("config"));
        return name;
    }

    /** Creates the connector or updates its configuration. */
    public void put(String name, Map<String, String> config) {
        configure(name, config);
    }

    /**
     * Waits until this worker knows a new connector and a status of it, so that the next request to this worker can
     * rely on both. The cluster's leader knows the connector first, and the expanded listing omits one without a
     * status.
     */
    private void configure(String name, Object config) {
        client.request("PUT", connector(name) + "/config", config);
        if (!Wait.until(
                CHANGE, () -> connectors().contains(name) && !status(name).isEmpty())) {
            throw new RestFailedException(
                    0, name + " was created, but this worker has no status of it after " + CHANGE);
        }
    }

    /**
     * Waits until the connector and every one of its tasks run, and there is at least one task.
     *
     * @throws RestFailedException with the trace as soon as one of them has failed, or after the limit
     */
    public void awaitRunning(String name, Duration limit) {
        await(name, "RUNNING", limit);
    }

    /**
     * The connector's status as this worker knows it; an empty object if it knows none. That is the case for a new
     * connector, until the worker that runs it has written a status and this one has read it.
     */
    public JsonNode status(String name) {
        try {
            return client.request("GET", connector(name) + "/status", null);
        } catch (RestFailedException e) {
            if (e.status() == NOT_FOUND) {
                return client.json().createObjectNode();
            }
            throw e;
        }
    }

    /** The connector's configuration. */
    public JsonNode config(String name) {
        return client.request("GET", connector(name) + "/config", null);
    }

    /** Pauses the connector and waits until it and its tasks are paused. */
    public void pause(String name) {
        client.request("PUT", connector(name) + "/pause", null);
        await(name, "PAUSED", CHANGE);
    }

    /** Resumes a paused or stopped connector and waits until it and its tasks run. */
    public void resume(String name) {
        requestResume(name);
        awaitRunning(name, CHANGE);
    }

    /** Resumes a paused or stopped connector without waiting. */
    public void requestResume(String name) {
        client.request("PUT", connector(name) + "/resume", null);
    }

    /** Stops the connector and waits until it is stopped and has no tasks. */
    public void stop(String name) {
        client.request("PUT", connector(name) + "/stop", null);
        boolean stopped = Wait.until(CHANGE, () -> {
            JsonNode status = status(name);
            return is(status.path("connector"), "STOPPED")
                    && status.path("tasks").isEmpty();
        });
        if (!stopped) {
            throw new RestFailedException(0, name + " is not stopped: " + status(name));
        }
    }

    /** Restarts the connector and all its tasks. */
    public void restart(String name) {
        restart(name, part -> true);
    }

    /** Restarts the connector and those of its tasks that have failed. */
    public void restartFailed(String name) {
        restart(name, part -> is(part, "FAILED"));
    }

    /**
     * Restarts each part with its own request instead of one with {@code includeTasks=true}. That one goes through the
     * config topic, and may leave the whole cluster unable to change anything ({@code FencedLeaderIT}).
     */
    private void restart(String name, Predicate<JsonNode> which) {
        JsonNode status = status(name);
        if (which.test(status.path("connector"))) {
            requestIfExists("POST", connector(name) + "/restart");
        }
        for (JsonNode task : status.path("tasks")) {
            if (which.test(task)) {
                requestIfExists(
                        "POST", connector(name) + "/tasks/" + task.path("id").asInt() + "/restart");
            }
        }
    }

    /**
     * Deletes the connector, and waits until this worker no longer lists it. It may already be deleted, because the
     * response to an earlier attempt may have been lost.
     */
    public void delete(String name) {
        requestIfExists("DELETE", connector(name));
        if (!Wait.until(CHANGE, () -> !connectors().contains(name))) {
            throw new RestFailedException(0, name + " was deleted, but this worker still lists it after " + CHANGE);
        }
    }

    private void requestIfExists(String method, String path) {
        try {
            client.request(method, path, null);
        } catch (RestFailedException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
        }
    }

    /** The names of all connectors. */
    public List<String> connectors() {
        List<String> names = new ArrayList<>();
        client.request("GET", "/connectors", null).forEach(name -> names.add(name.asText()));
        return names;
    }

    /** The offsets that the connector has committed, in the format of {@link #alterOffsets}. */
    public JsonNode offsets(String name) {
        return client.request("GET", connector(name) + "/offsets", null);
    }

    /**
     * Sets offsets of a stopped connector, once its consumers have left their group: {@code {"offsets": [{"partition":
     * {...}, "offset": {...}}]}}.
     */
    public void alterOffsets(String name, String offsets) {
        client.request("PATCH", connector(name) + "/offsets", offsets);
    }

    /**
     * Resets the offsets of a stopped connector, once its consumers have left their group, so that it starts from the
     * beginning.
     */
    public void resetOffsets(String name) {
        client.request("DELETE", connector(name) + "/offsets", null);
    }

    /** Sets the level of a logger and those below it, on a worker with {@link WorkerSettings#log4j}. */
    public void setLogLevel(String logger, String level) {
        client.request("PUT", "/admin/loggers/" + logger, Map.of("level", level));
    }

    /**
     * Validates a configuration.
     *
     * @return the errors by key; empty if there is none
     */
    public Map<String, List<String>> validate(String connectorClass, Map<String, String> config) {
        AtomicReference<Map<String, List<String>>> errors = new AtomicReference<>();
        Wait.until(VALIDATION, () -> {
            errors.set(errors(connectorClass, config));
            return errors.get().values().stream().flatMap(List::stream).noneMatch(RestClient::isUnanswered);
        });
        return errors.get();
    }

    private Map<String, List<String>> errors(String connectorClass, Map<String, String> config) {
        Map<String, List<String>> errors = new TreeMap<>();
        for (JsonNode each : validation(connectorClass, config)) {
            JsonNode value = each.path("value");
            List<String> found = new ArrayList<>();
            value.path("errors").forEach(error -> found.add(error.asText()));
            if (!found.isEmpty()) {
                errors.put(value.path("name").asText(), found);
            }
        }
        return errors;
    }

    /**
     * The definitions of the options that Connect returns for a configuration, for example for forms.
     *
     * @return the definitions by key
     */
    public Map<String, JsonNode> definitions(String connectorClass, Map<String, String> config) {
        Map<String, JsonNode> definitions = new TreeMap<>();
        for (JsonNode each : validation(connectorClass, config)) {
            definitions.put(each.path("definition").path("name").asText(), each.path("definition"));
        }
        return definitions;
    }

    private JsonNode validation(String connectorClass, Map<String, String> config) {
        Map<String, String> whole = new LinkedHashMap<>(config);
        whole.put("connector.class", connectorClass);
        return client.request("PUT", "/connector-plugins/" + connectorClass + "/config/validate", whole)
                .path("configs");
    }

    /** The version of the worker. */
    public String version() {
        return client.request("GET", "/", null).path("version").asText();
    }

    /** Every plugin of the worker, transforms and converters included, with class, type and version. */
    public JsonNode plugins() {
        return client.request("GET", "/connector-plugins?connectorsOnly=false", null);
    }

    void requireHealthy() throws IOException {
        HttpResponse<String> response = client.send("GET", "/health", null);
        // Kafka 3.7 has no such address
        if (response.statusCode() == 404 && client.send("GET", "/", null).body().contains("\"version\":\"3.7.")) {
            return;
        }
        if (response.statusCode() != 200) {
            throw new IOException("/health answers " + response.statusCode() + ": " + response.body());
        }
    }

    private void await(String name, String state, Duration limit) {
        ConnectorFailureDetector failure = new ConnectorFailureDetector(name);
        boolean reached = Wait.until(limit, () -> {
            JsonNode status = status(name);
            failure.look(status);
            JsonNode tasks = status.path("tasks");
            return is(status.path("connector"), state) && !tasks.isEmpty() && allAre(tasks, state);
        });
        if (!reached) {
            throw new RestFailedException(0, name + " is not " + state + " after " + limit + ": " + status(name));
        }
    }

    private static boolean allAre(JsonNode tasks, String state) {
        for (JsonNode task : tasks) {
            if (!is(task, state)) {
                return false;
            }
        }
        return true;
    }

    static boolean is(JsonNode part, String state) {
        return state.equals(part.path("state").asText());
    }

    private JsonNode parse(String document) {
        try {
            return client.json().readTree(document);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Not a JSON document: " + e.getOriginalMessage(), e);
        }
    }

    private static String connector(String name) {
        return "/connectors/" + name;
    }
}
