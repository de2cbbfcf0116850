package io.effectivelyonce.endtoend.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.localstack.connect.SampleConverters;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * An outbox with the source, the transform and three sinks behind it, in options that all releases know.
 * {@code UpgradedMails} adds the SMTP sink.
 */
public final class EveryPlugin implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int AGGREGATES = 5;

    /** A connector, and the plugin that it needs. */
    public record Deployment(String plugin, String name, Map<String, String> config) {}

    private final Pipeline pipeline;
    private final String name;
    private final Database database;
    private final HttpServer receiver;

    /** The idempotency key of each request. */
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private boolean hasSinkRole;

    /** @param name of the topic, the database and the index */
    public EveryPlugin(Pipeline pipeline, String name) throws IOException, SQLException {
        this.pipeline = pipeline;
        this.name = name;
        this.database = pipeline.stack().postgres().database(name);
        pipeline.stack().kafka().createTopic(name, 2);
        database.run("""
                create table outbox (id uuid primary key, seq bigint generated always as identity, aggregatetype text, aggregateid text,
                    type text, version bigint, payload jsonb, published_at timestamptz);
                create index on outbox (seq) where published_at is null;
                create table invoices (number bigint)""");
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                requests.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        receiver.start();
    }

    public Deployment source() {
        Map<String, String> config = connection("connection.");
        config.put("connector.class", "io.effectivelyonce.source.PollingOutboxSourceConnector");
        config.put("exactly.once.support", "required");
        config.put("errors.retry.timeout", "-1");
        config.put("table.name", "outbox");
        config.put("order.column", "seq");
        config.put("transforms", "outbox");
        config.put("transforms.outbox.type", "io.effectivelyonce.outbox.OutboxEventRouter");
        config.put("transforms.outbox.table.field.event.version", "version");
        config.put("transforms.outbox.route.topic.replacement", name);
        config.put("value.converter", "org.apache.kafka.connect.storage.StringConverter");
        return new Deployment("outbox-source", name + "-source", config);
    }

    public List<Deployment> sinks() {
        Map<String, String> rows = sinkConnection("connection.");
        rows.put("connector.class", LineSink.CLASS);
        rows.put("consumer.override.isolation.level", "read_committed");
        rows.put("dedupe.consumer", name + "-dedupe-jdbc-sink");
        rows.put("preserve.key.order", "false");
        rows.put("statements", "invoice");
        rows.put("statements.invoice.sql", "insert into invoices values (:number)");

        Map<String, String> documents = new HashMap<>();
        documents.put("connector.class", "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector");
        documents.put("consumer.override.isolation.level", "read_committed");
        documents.put("connection.url", pipeline.stack().elasticsearch().url());
        documents.put("index.name.format", name);
        documents.put("document.id.from", "key");
        documents.put("version.from", "offset");

        Map<String, String> mails = sinkConnection("delivery.connection.");
        mails.put("connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector");
        mails.put("consumer.override.isolation.level", "read_committed");
        mails.put("http.api.url", "http://127.0.0.1:" + receiver.getAddress().getPort());
        mails.put("idempotency.key.header", "Idempotency-Key");
        mails.put("key.window.ms", "86400000");
        mails.put("delivery.table", "deliveries");
        mails.put("delivery.consumer", name + "-idempotent-http-sink");

        return List.of(
                sink("dedupe-jdbc-sink", rows),
                sink("es-versioned-sink", documents),
                sink("idempotent-http-sink", mails));
    }

    public Deployment sink(String plugin, Map<String, String> config) {
        config.put("topics", name);
        config.put("tasks.max", "2");
        return new Deployment(plugin, name + "-" + plugin, SampleConverters.addedTo(config));
    }

    public Map<String, String> sinkConnection(String prefix) {
        Map<String, String> config = connection(prefix);
        if (hasSinkRole) {
            config.putAll(Map.of(prefix + "user", name, prefix + "password", name));
        }
        return config;
    }

    private Map<String, String> connection(String prefix) {
        return new HashMap<>(Map.of(
                prefix + "url", database.jdbcUrl(),
                prefix + "user", pipeline.stack().postgres().user(),
                prefix + "password", pipeline.stack().postgres().password()));
    }

    /** Gives the sinks a role of their own, which may create tables until {@link #forbidAlteringTables} is called. */
    public void createSinkRole() throws SQLException {
        database.run("""
                create role "%1$s" login password '%1$s';
                revoke create on schema public from public;
                grant create on schema public to "%1$s";
                grant select, insert on invoices to "%1$s";""".formatted(name));
        hasSinkRole = true;
    }

    /** Waits until the sinks have created their tables, and then leaves their role only the privileges on rows. */
    public void forbidAlteringTables() throws SQLException {
        announce();
        await().atMost(LIMIT).until(() -> !invoices().isEmpty() && !requests.isEmpty());
        // The statements are repeated if they lose a deadlock with a sink.
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> database.run("""
                do $$ begin
                    reassign owned by "%1$s" to current_user;
                    revoke create on schema public from "%1$s";
                    grant select, insert, update, delete on all tables in schema public to "%1$s";
                end $$""".formatted(name)));
    }

    /** Waits until the offsets table has the marks by which the sink recognises another log. */
    public void awaitMarks() {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            assertThat(database.rows("select topic from processed_offsets where next_offset > 0"))
                    .contains(name + " (read until)", name + " (newest)");
        });
    }

    /** Waits until the index has its marks, which a task stores when it stops. */
    public void awaitMarksOfIndex() {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            assertThat(pipeline.search()
                            .request("GET", "/" + name)
                            .at("/" + name + "/mappings/_meta/effectively-once/read"))
                    .isNotEmpty();
        });
    }

    /** Writes the next event into the outbox. Only one thread may call this. */
    public void announce() throws SQLException {
        database.run("""
                insert into outbox (id, aggregatetype, aggregateid, type, version, payload)
                select gen_random_uuid(), 'order', 'order-' || count(*) % {aggregates}, 'OrderPaid', count(*), jsonb_build_object('number', count(*))
                from outbox""".replace("{aggregates}", Integer.toString(AGGREGATES)));
    }

    /** Waits until every sink has an event of each aggregate that is announced after this call. */
    public void awaitProgress() throws SQLException {
        int announced = ids().size();
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            assertThat(invoices()).hasSizeGreaterThan(announced + AGGREGATES);
            assertThat(requests).hasSizeGreaterThan(announced + AGGREGATES);
            assertThat(documents()).allMatch(number -> number >= announced);
        });
    }

    /**
     * Waits until the sinks have read everything, and checks that each event is in Kafka once and has had its one
     * effect.
     */
    public void assertOneEffectOfEachEvent() throws Exception {
        await().atMost(LIMIT)
                .until(() -> database.rows("select id from outbox where published_at is null")
                        .isEmpty());
        List<String> ids = ids();
        RawTopic topic = topic();
        sinks().forEach(sink -> topic.awaitReadBy(sink.name()));

        assertThat(topic.records())
                .map(record -> RawTopic.text(record.headers().lastHeader("id").value()))
                .containsExactlyInAnyOrderElementsOf(ids);
        assertThat(invoices()).isEqualTo(database.rows("select version from outbox order by 1"));
        assertThat(documents())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(ids.size() - AGGREGATES, ids.size())
                        .boxed()
                        .toList());
        // a request that a stop cuts off may come again, under its key
        assertThat(requests).hasSameElementsAs(ids);
    }

    public Database database() {
        return database;
    }

    public RawTopic topic() {
        return new RawTopic(pipeline.stack().kafka().bootstrapServers(), name);
    }

    public int requests() {
        return requests.size();
    }

    private List<String> ids() throws SQLException {
        return database.rows("select id from outbox");
    }

    private List<String> invoices() throws SQLException {
        return database.rows("select number from invoices order by 1");
    }

    /** The number of the event in the document of each aggregate; -1 if there is none. */
    private List<Integer> documents() throws IOException {
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < AGGREGATES; i++) {
            numbers.add(pipeline.search()
                    .request("GET", "/" + name + "/_doc/order-" + i)
                    .at("/_source/number")
                    .asInt(-1));
        }
        return numbers;
    }

    @Override
    public void close() {
        receiver.stop(0);
    }
}
