package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.localstack.connect.ConnectRest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** A sink connector, managed through the REST API of a worker that is running. */
public final class Sink {
    private static final String TWIN = "-twin";
    private static final String MAX_REQUEST_BYTES = "producer.override.max.request.size";

    private final ObjectMapper json = new ObjectMapper();
    private final Supplier<ConnectRest> rest;
    private final Map<String, String> config;
    private final Connector connector;
    private String name;
    private int names = 1;

    Sink(Supplier<ConnectRest> rest, Connector connector, Map<String, String> config) {
        this.rest = rest;
        this.connector = connector;
        this.name = connector.title();
        this.config = new LinkedHashMap<>(config);
    }

    /** The connector's current name. */
    public String name() {
        return name;
    }

    /** The topic that it reads. */
    public String topic() {
        return connector.topic();
    }

    /** The topic of its dead letter queue. */
    public String deadLetters() {
        return connector.deadLetters();
    }

    /** Its consumer group. */
    String group() {
        return "connect-" + name;
    }

    /** Creates the connector, or updates its configuration. */
    public void register() {
        rest.get().put(name, config);
    }

    /** Changes one option. */
    public void set(String key, String value) {
        config.put(key, value);
        register();
    }

    /** Changes one option, and returns what changes it back. */
    public Runnable setForNow(String key, String value) {
        String before = config.get(key);
        set(key, value);
        return () -> set(key, before);
    }

    /** The size of the largest dead letter that it can send. */
    public int largestDeadLetter() {
        return Integer.parseInt(config.getOrDefault(MAX_REQUEST_BYTES, "1048576"));
    }

    /** Allows larger dead letters. */
    public void raiseLargestDeadLetter(int size) {
        set(MAX_REQUEST_BYTES, Integer.toString(size));
    }

    /** Pauses it until {@link #resume}. */
    public void pause() {
        rest.get().pause(name);
    }

    /** Stops it until {@link #resume}. A stopped connector has no tasks. */
    public void stop() {
        rest.get().stop(name);
    }

    /** Resumes it, without waiting until it runs. */
    public void resume() {
        rest.get().requestResume(name);
    }

    /** Restarts it with its tasks. */
    public void restart() {
        rest.get().restart(name);
    }

    /** Deletes it. {@link #register} creates it again with the same name. */
    public void delete() {
        rest.get().delete(name);
    }

    /**
     * Gives it a new name for the next {@link #register}. So it gets a new consumer group, which reads its topic from
     * the beginning, but keeps its configuration, including the consumer name of its claims.
     */
    public void rename() {
        confirmName(name);
        names++;
        name = connector.title() + "-" + names;
    }

    /** A second connector with another name but the same configuration, including the consumer name of its claims. */
    public Sink twin() {
        // Each of the two must accept that the other has stored its name last.
        confirmName(name);
        confirmName(connector.title() + TWIN);
        register();
        Sink twin = new Sink(rest, connector, config);
        twin.name = connector.title() + TWIN;
        twin.config.put("name", twin.name);
        return twin;
    }

    private void confirmName(String earlier) {
        config.merge("previous.name", earlier, (known, added) -> known + ";" + added);
    }

    /** Registers it again and resumes it, after a fault that stopped halfway because a worker refused a request. */
    void restore() {
        rest.get().delete(connector.title() + TWIN);
        register();
        resume();
    }

    /** Deletes the committed offsets. The connector must be stopped. */
    public void resetOffsets() {
        rest.get().resetOffsets(name);
    }

    /** Sets the offset of one partition to 0. The connector must be stopped. */
    public void resetPartition(int partition) {
        ObjectNode request = json.createObjectNode();
        ObjectNode entry = request.putArray("offsets").addObject();
        entry.putObject("partition").put("kafka_topic", topic()).put("kafka_partition", partition);
        entry.putObject("offset").put("kafka_offset", 0);
        rest.get().alterOffsets(name, request.toString());
    }
}
