package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.KafkaScripts;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.SearchApi;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.KeyedRequests;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the configurations that {@link GuidesIT} can't paste, because a reader merges them into a connector. */
@ExtendWith(SharedPipeline.class)
class PageConfigsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Pipeline pipeline;
    private final SearchApi search;
    private final List<String> registered = new ArrayList<>();

    PageConfigsIT(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.search = new SearchApi(pipeline.stack().elasticsearch().url());
    }

    @AfterEach
    void deleteConnectors() {
        registered.forEach(pipeline.rest()::delete);
    }

    @Test
    void warnsOfMisspeltType() throws Exception {
        String page = "runbook/replay.md#Run one statement for past events";
        Database business = database("page_backfill", Checkout.find().sql("business"));
        String topic = "backfill-orders";
        pipeline.stack().kafka().createTopic(topic, 1);
        RawTopic orders = new RawTopic(pipeline.stack().kafka().bootstrapServers(), topic);
        Map.Entry<String, String> paid = Map.entry("eventType", "OrderPaid");
        Map.Entry<String, String> repeated = id();
        String order = "{\"orderId\": \"%s\", \"customer\": \"ann\", \"totalCents\": 100, \"lines\": []}";
        Map<String, String> sample = Checkout.find().config(Connector.SINK_BUSINESS);
        sample.putAll(Map.of(
                "topics",
                topic,
                "tasks.max",
                "1",
                "errors.deadletterqueue.context.headers.enable",
                "true",
                "errors.deadletterqueue.topic.name",
                "dead-letters.backfill",
                "statements.invoice.when.in",
                "OrderPayed"));
        PageConfig sink = new PageConfig("misspelt-business", sample).at(business.jdbcUrl(), pipeline);
        send(topic, "o-1", order.formatted("o-1"), paid, repeated);
        send(topic, "o-1", order.formatted("o-1"), paid, repeated);
        orders.awaitReadBy(register(sink));
        assertThat(business.rows("select order_id from invoices")).isEmpty();

        pipeline.rest().stop(sink.name());
        send(topic, "o-2", order.formatted("o-2"), paid, id());
        business.run(sql(page).get(0));
        sink.options().put("statements.invoice.when.in", "OrderPaid");
        pipeline.rest().put(sink.name(), sink.options());
        pipeline.rest().resume(sink.name());
        orders.awaitReadBy(sink.name());
        PageConfig backfill = PageConfig.of(page).get(0).at(business.jdbcUrl(), pipeline);
        backfill.options().put("topics", topic);
        orders.awaitReadBy(register(backfill));

        assertThat(business.rows("select order_id from invoices order by 1")).containsExactly("o-1", "o-2");
        assertThat(business.rows("select order_id from ledger order by 1")).containsExactly("o-1", "o-2");
    }

    @Test
    void debeziumsJdbcSinkBecomesOneThatFollowsTheSameTable() throws Exception {
        String table = "create table customers (id int primary key, name text)";
        Database crm = database("page_crm", table, "insert into customers values (1, 'Ann'), (2, 'Bob')");
        Database copies = database(
                "page_copies",
                table,
                "insert into customers values (1, 'Anne')",
                sql("guides/migrating.md#From another JDBC sink").get(0).replace("accounts", "customers"));
        Map<String, String> source = Checkout.find().config(Connector.SOURCE_TABLES);
        source.putAll(Map.of(
                "database.dbname", crm.name(),
                "topic.prefix", "crm",
                "table.include.list", "public.customers",
                "publication.name", "crm_publication",
                "slot.name", "crm_slot",
                "topic.creation.default.partitions", "1"));
        register(new PageConfig("crm-source", source));

        String sink = replace(PageConfig.ofMigration("debezium"), copies.jdbcUrl());
        awaitRows(copies, "select id || name from customers order by id", "1Ann", "2Bob");
        crm.run("update customers set name = 'Ann B.' where id = 1", "delete from customers where id = 2");
        awaitRows(copies, "select id || name from customers order by id", "1Ann B.");
        readAgain(sink);
        crm.run("insert into customers values (3, 'Cy')");

        awaitRows(copies, "select id || name from customers order by id", "1Ann B.", "3Cy");
    }

    @Test
    void migratesConfluentElasticsearchSink() throws Exception {
        pipeline.stack().kafka().createTopic("catalogue", 1);
        send("catalogue", "lamp", "{\"name\": \"Lamp\", \"cents\": 1990}");
        send("catalogue", "lamp", "{\"name\": \"Lamp\", \"cents\": 1490}");
        send("catalogue", "desk", "{\"name\": \"Desk\", \"cents\": 9900}");
        send("catalogue", "desk", null);

        String sink = replace(
                PageConfig.ofMigration("elasticsearch"),
                pipeline.stack().elasticsearch().url());
        awaitCents("catalogue", "lamp", 1490);
        readAgain(sink);
        send("catalogue", "sofa", "{\"name\": \"Sofa\", \"cents\": 49900}");

        awaitCents("catalogue", "sofa", 49900);
        awaitCents("catalogue", "lamp", 1490);
        awaitDocuments("catalogue", 2);
    }

    /** The old sink has updated the lamp so often that its version is above the offsets that follow. */
    @Test
    void replacesIndexOfUpserts(@TempDir Path folder) throws Exception {
        CommandLineTools.require("curl");
        String topic = "upserted";
        pipeline.stack().kafka().createTopic(topic, 1);
        for (int update = 0; update < 5; update++) {
            search.request("POST", "/upserted/_update/lamp", """
                    {"doc": {"cents": %d}, "doc_as_upsert": true}""".formatted(update));
        }
        send(topic, "lamp", "{\"cents\": 1490}");
        PageConfig sink = PageConfig.ofMigration("elasticsearch")
                .get(1)
                .at(pipeline.stack().elasticsearch().url(), pipeline);
        sink.options().put("topics", topic);
        register(new PageConfig(topic, sink.options()));
        new RawTopic(pipeline.stack().kafka().bootstrapServers(), topic).awaitReadBy(topic);
        awaitCents(topic, "lamp", 4);

        pipeline.rest().stop(topic);
        Path functions = Checkout.find().root().resolve("cli/src/main/sh/effectively-once-functions.sh");
        String block = PageConfig.blocks("guides/migrating.md#If the old sink has upserted", "sh")
                .get(0);
        CommandLineTools.paste(
                "source " + KafkaScripts.quoted(functions.toString()) + "; sink=upserted\n" + block, pipeline, folder);
        sink.options().put("index.name.format", "${topic}-2");
        pipeline.rest().put(topic, sink.options());
        pipeline.rest().resume(topic);

        awaitCents("upserted-2", "lamp", 1490);
    }

    @Test
    void confluentsHttpSinkBecomesOneThatRepeatsARequestUnderItsKey() throws Exception {
        pipeline.stack().kafka().createTopic("crm-orders", 1);
        try (KeyedRequests service = new KeyedRequests()) {
            PageConfig config = PageConfig.ofMigration("http").get(1);
            config.options().replace("http.api.url", service.url() + "/orders");
            config.options().replace("topics", "crm-orders"); // another test uses the topic orders
            String first = "{\"orderId\": \"o-1\"}";
            String second = "{\"orderId\": \"o-2\"}";
            send("crm-orders", "ann", first);

            String sink = register(config);
            await().atMost(LIMIT).until(() -> service.keys().containsKey(first));
            readAgain(sink);
            // records with the same key are sent in order, so the first one is repeated before this one
            send("crm-orders", "ann", second);
            await().atMost(LIMIT).until(() -> service.keys().containsKey(second));

            Map<String, List<String>> keys = service.keys();
            assertThat(keys).containsOnlyKeys(first, second);
            String key = keys.get(first).get(0);
            assertThat(key).isNotBlank();
            assertThat(keys.get(first)).hasSizeGreaterThan(1).containsOnly(key);
            assertThat(keys.get(second)).doesNotContain(key).doesNotContainNull();
        }
    }

    private Database database(String name, String... statements) throws Exception {
        Database database = pipeline.stack().postgres().database(name);
        database.run(statements);
        return database;
    }

    /** The SQL blocks of a page. */
    private static List<String> sql(String page) throws IOException {
        return PageConfig.blocks(page, "sql");
    }

    /** Registers the configuration that replaces another sink's in a diff. */
    private String replace(List<PageConfig> printed, String url) throws IOException {
        PageConfig after = printed.get(1).at(url, pipeline);
        String type = after.options().get("connector.class");
        Map<String, String> pasted = printed.get(0).at(url, pipeline).options();
        pasted.putAll(Map.of("connector.class", type, "name", after.name()));

        if (pipeline.rest().validate(type, pasted).isEmpty()) {
            assertThat(Files.readAllLines(pipeline.stack().connect().log()).stream()
                            .filter(line -> line.contains(after.name() + ": ")))
                    .as("if only the class is changed, the sink refuses that or warns of the missing option")
                    .anyMatch(line -> line.contains("event.id.from is not set"));
        }
        return register(after);
    }

    private String register(PageConfig config) {
        pipeline.rest().put(config.name(), config.options());
        registered.add(config.name());
        pipeline.rest().awaitRunning(config.name(), LIMIT);
        return config.name();
    }

    private void readAgain(String sink) {
        pipeline.rest().stop(sink);
        pipeline.rest().resetOffsets(sink);
        pipeline.rest().resume(sink);
    }

    private static Map.Entry<String, String> id() {
        return Map.entry("id", UUID.randomUUID().toString());
    }

    @SafeVarargs
    private void send(String topic, String key, String value, Map.Entry<String, String>... headers) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            ProducerRecord<String, String> event = new ProducerRecord<>(topic, key, value);
            for (Map.Entry<String, String> header : headers) {
                event.headers().add(header.getKey(), header.getValue().getBytes(StandardCharsets.UTF_8));
            }
            producer.send(event).get();
        }
    }

    private static void awaitRows(Database database, String query, String... expected) {
        // at first the table may not exist
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(database.rows(query)).containsExactly(expected));
    }

    private void awaitCents(String index, String id, int cents) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(search.request("GET", "/" + index + "/_doc/" + id)
                                .at("/_source/cents")
                                .asInt())
                        .isEqualTo(cents));
    }

    private void awaitDocuments(String index, int count) {
        await().atMost(LIMIT).untilAsserted(() -> {
            search.request("POST", "/" + index + "/_refresh");
            assertThat(search.request("GET", "/" + index + "/_count")
                            .path("count")
                            .asInt())
                    .isEqualTo(count);
        });
    }
}
