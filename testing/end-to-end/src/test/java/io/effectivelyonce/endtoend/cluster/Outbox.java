package io.effectivelyonce.endtoend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The samples' outbox in a database of its own, with a source and sinks on the first cluster. The database, the topic,
 * the source and its slot have the same name. Each event has a label, which the sinks record as its effect.
 */
final class Outbox {
    final String name;
    final Database database;

    private final TwoClusters clusters;
    private int written;

    Outbox(TwoClusters clusters, String name) throws SQLException, IOException {
        this.clusters = clusters;
        this.name = name;
        this.database = clusters.postgres().database(name);
        database.run(Checkout.find().sql("shop"), "create table effects (sink text, label text)");
        clusters.first().kafka().createTopic(name, 1);
    }

    /** Adds the columns that outbox-source needs. */
    void prepareForPolling() throws SQLException, IOException {
        database.run(Files.readString(Checkout.find().configs().resolve("polling/outbox.sql")));
    }

    void write(String label) throws SQLException {
        write(label, Instant.now());
    }

    void write(String label, Instant time) throws SQLException {
        database.run(insert("order", label, label, time));
    }

    /** Returns the statement that writes an event as if at this time, with a UUID of version 7. */
    String insert(String aggregateType, String key, String label, Instant time) {
        written++;
        UUID id = new UUID(time.toEpochMilli() << 16 | 0x7000 | written, Long.MIN_VALUE);
        return """
                insert into outbox (id, aggregatetype, aggregateid, type, version, payload, created_at)
                values ('%s', '%s', '%s', 'Changed', %s, '{"label": "%s"}', '%s')""".formatted(id, aggregateType, key, written, label, time);
    }

    /** Returns the labels of the events in a table that has the outbox's columns. */
    List<String> labelsIn(String table) throws SQLException {
        return database.rows("select payload ->> 'label' from " + table + " order by id");
    }

    void startDebezium() {
        startDebezium(Map.of());
    }

    void startDebezium(Map<String, String> options) {
        Map<String, String> config = Checkout.find().config(Connector.SOURCE_OUTBOX);
        List.of("database.dbname", "topic.prefix", "slot.name").forEach(option -> config.put(option, name));
        config.putAll(Map.of("heartbeat.interval.ms", "200", "status.update.interval.ms", "200"));
        config.putAll(options);
        startSource(config);
    }

    void startPolling(Map<String, String> options) {
        Map<String, String> config = Checkout.find().config("polling/source-outbox");
        config.put("connection.url", database.jdbcUrl());
        config.putAll(options);
        startSource(config);
    }

    /** Only the aggregate type "order" has this topic. A type with a space makes its row invalid. */
    private void startSource(Map<String, String> config) {
        config.put("transforms.outbox.route.topic.regex", "order(.*)");
        config.put("transforms.outbox.route.topic.replacement", name + "$1");
        start(name, config);
    }

    /** Starts a JDBC sink that adds a row to the table "effects" for each event, and returns its name. */
    String startRecorder(String suffix, String eventId) {
        String sink = name + "-" + suffix;
        return startJdbcSink(
                sink,
                Map.of(
                        "event.id.from",
                        eventId,
                        "statements",
                        "record",
                        "statements.record.sql",
                        "insert into effects values ('" + sink + "', :label)"));
    }

    String startJdbcSink(String sink, Map<String, String> options) {
        Map<String, String> config = Checkout.find().config(Connector.SINK_BUSINESS);
        config.keySet().removeIf(option -> option.matches("statements.*|dedupe.*|offsets.*|event.*"));
        config.putAll(Map.of("topics", name, "connection.url", database.jdbcUrl(), "dedupe.consumer", sink));
        config.putAll(options);
        start(sink, config);
        return sink;
    }

    /**
     * Starts a sink that writes to an alias that rolls over, and returns the name of both. Such an alias forgets its
     * ids as a data stream does, which the local server lacks.
     */
    String startLog() throws IOException {
        String sink = name + "-log";
        clusters.pipeline().search().request("PUT", "/" + sink + "-000001", """
                {"aliases": {"%s": {"is_write_index": true}}}""".formatted(sink));
        Map<String, String> config = Checkout.find().config("sink-products");
        config.keySet().removeAll(List.of("version.from", "behavior.on.null.values"));
        config.putAll(Map.of(
                "topics", name, "index.name.format", sink, "write.method", "create", "document.id.from", "header.id"));
        config.put("accept.risks", "rollover-duplicates");
        start(sink, config);
        return sink;
    }

    /** Makes an alias forget the ids of its events. */
    void rollOver(String alias) throws IOException {
        clusters.pipeline().search().request("POST", "/" + alias + "/_rollover");
    }

    private void start(String connector, Map<String, String> config) {
        config.putAll(Map.of("name", connector, "tasks.max", "1"));
        clusters.pipeline().rest().put(connector, config);
    }

    List<String> recordedBy(String sink) throws SQLException {
        return database.rows("select label from effects where sink = '" + sink + "'");
    }

    List<String> indexedIn(String alias) throws IOException {
        clusters.pipeline().search().request("POST", "/" + alias + "/_refresh");
        JsonNode hits = clusters.pipeline().search().request("GET", "/" + alias + "/_search?size=100");
        return hits.findValuesAsText("label");
    }

    void awaitRecorded(String sink, String... labels) {
        ClusterMove.eventually(() -> assertThat(recordedBy(sink)).containsExactlyInAnyOrder(labels));
    }

    void awaitIndexed(String alias, String... labels) {
        ClusterMove.eventually(() -> assertThat(indexedIn(alias)).containsExactlyInAnyOrder(labels));
    }
}
