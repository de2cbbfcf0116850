package io.effectivelyonce.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mail.ReceivedMail;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the published archive with every version of Kafka Connect and PostgreSQL in the documentation. */
@ExtendWith(SharedServers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class CompatibilityIT {
    private static final long PRODUCTS_SENT = 5;
    private static final long MAILS_ORDERED = 4;
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final List<String> CLASSES = List.of(
            "io.effectivelyonce.outbox.OutboxEventRouter",
            "io.effectivelyonce.source.PollingOutboxSourceConnector",
            "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
            "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector",
            "io.effectivelyonce.http.IdempotentHttpSinkConnector",
            "io.effectivelyonce.smtp.SmtpSinkConnector");

    private final Servers servers;
    private final EventFlow flow;
    private final MailServer mails;

    CompatibilityIT(Servers servers) throws IOException {
        this.servers = servers;
        this.flow = new EventFlow(servers);
        this.mails = MailServer.start();
    }

    @AfterAll
    void close() {
        flow.close();
        mails.close();
    }

    @Order(1)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void aWorkerListsEveryPluginWithTheSameVersion(WorkerVersion line) {
        Map<String, String> listed = new HashMap<>();
        rest(line)
                .plugins()
                .forEach(plugin -> listed.put(
                        plugin.path("class").asText(), plugin.path("version").asText()));

        assertThat(rest(line).version()).isEqualTo(line.version());
        assertThat(listed).containsKeys(CLASSES.toArray(String[]::new));
        assertThat(CLASSES.stream().map(listed::get).distinct())
                .singleElement()
                .asString()
                .matches("\\d+\\.\\d+\\..+");
    }

    @Order(2)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void aWrongConfigurationIsRefusedOnItsKey(WorkerVersion line) throws Exception {
        Map<String, String> sink = flow.config("sink-products");
        sink.put("name", "products");
        sink.remove("version.from");

        assertThat(rest(line).validate(sink.get("connector.class"), sink)).containsOnlyKeys("version.from");
    }

    @Order(2)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void theSourceNeedsEndlessRetriesOnWorkersThatWouldDropARecord(WorkerVersion line) throws Exception {
        Map<String, String> source = flow.config("polling/source-outbox");
        source.putAll(Map.of("name", "polled", "connection.validate", "false", "errors.retry.timeout", "0"));

        Map<String, List<String>> problems = rest(line).validate(source.get("connector.class"), source);

        assertThat(problems.containsKey("errors.retry.timeout"))
                .isEqualTo(line.version().startsWith("3."));
    }

    @Order(2)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void requiresQueueOfSinkWhoseConverterMayCallServer(WorkerVersion line) throws Exception {
        Map<String, String> sink = flow.config("sink-products");
        sink.keySet().removeIf(option -> option.startsWith("errors."));
        sink.putAll(Map.of("name", "retried", "connection.validate", "false"));
        String type = sink.get("connector.class");
        assertThat(rest(line).validate(type, sink)).isEmpty();

        sink.put("value.converter", "io.confluent.connect.avro.AvroConverter");
        boolean isConnect3 = line.version().startsWith("3.");
        assertThat(rest(line).validate(type, sink).containsKey("errors.tolerance"))
                .isEqualTo(isConnect3);

        sink.put("errors.retry.timeout", "-1");
        assertThat(rest(line).validate(type, sink))
                .containsKey(isConnect3 ? "errors.tolerance" : "errors.retry.timeout");

        sink.put("errors.tolerance", "all");
        sink.put("errors.deadletterqueue.topic.name", "retried.dlq");
        sink.put("errors.deadletterqueue.context.headers.enable", "true");
        assertThat(rest(line).validate(type, sink)).doesNotContainKeys("errors.tolerance", "errors.retry.timeout");
    }

    @Order(3)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void repeatedAndLateEventsHaveNoSecondEffect(WorkerVersion line) throws Exception {
        Database database = database(PostgresVersion.V18, "business_" + line.suffix(), "business");
        Map<String, String> business = business("orders-" + line.suffix(), PostgresVersion.V18, database);
        flow.run(rest(line), "business-" + line.suffix(), business);
        Map<String, String> products = flow.config("sink-products");
        products.put("topics", "products-" + line.suffix());
        products.put("tasks.max", "1");
        products.put("index.name.format", "products-" + line.suffix());
        servers.kafka().createTopic(products.get("topics"), 1);
        flow.run(rest(line), "products-" + line.suffix(), products);
        String emails = "emails-" + line.suffix();
        runEmails(line, emails, flow.emails(mails.url() + "/" + emails));

        sendOrdersTwice(business.get("topics"));
        sendMailsTwice(emails, MailServer.UNKNOWN);
        for (long version : new long[] {1, 3, 2, 3}) {
            flow.sendProduct(products.get("topics"), "lamp", version);
        }
        flow.sendProduct(products.get("topics"), "last", 1);

        awaitInvoicesOnce(database);
        // bulk requests may overtake each other, so only the committed offset shows that all documents are written
        awaitOffset(line, "products-" + line.suffix(), PRODUCTS_SENT);
        assertThat(document(products, "last").path("found").asBoolean()).isTrue();
        assertThat(document(products, "lamp").path("_version").asLong()).isEqualTo(3);
        assertMailsSentOnce(line, emails, MailServer.UNKNOWN);
    }

    /** A worker has its own jars for jakarta.activation, by which the mail library writes the parts of a mail. */
    @Order(3)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void sendsMultipartMailOnce(WorkerVersion line, @TempDir Path folder) throws Exception {
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
        String name = "smtp-" + line.suffix();
        try (Mailpit mailpit = Mailpit.start(folder)) {
            Map<String, String> config = flow.config("sink-smtp");
            config.put("smtp.host", mailpit.host());
            config.put("smtp.security", "none");
            config.put("smtp.port", Integer.toString(mailpit.port()));
            useDeliveryTable(
                    config, PostgresVersion.V18, servers.database(PostgresVersion.V18, "smtp_" + line.suffix()));
            runEmails(line, name, config);

            sendMailsTwice(name, "second");

            awaitOffset(line, name, MAILS_ORDERED);
            rest(line).delete(name);
            assertThat(mailpit.mails())
                    .allSatisfy(mail ->
                            assertThat(mailpit.raw(mail)).contains("multipart/alternative", "text/plain", "text/html"))
                    .map(ReceivedMail::subject)
                    .containsExactlyInAnyOrder("Your order first", "Your order second");
        }
    }

    @Order(4)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#servers")
    void everyPostgresKeepsClaimsAndDeliveries(PostgresVersion line) throws Exception {
        Prerequisites.require(line.runsHere(), line + " needs micromamba, which is not installed");
        WorkerVersion worker =
                VersionMatrix.workers().get(VersionMatrix.workers().size() - 1);
        Database database = database(line, "business_old", "business");
        Map<String, String> business = business("orders-" + line.suffix(), line, database);
        flow.run(rest(worker), "business-" + line.suffix(), business);
        String emails = "emails-" + line.suffix();
        runEmails(worker, emails, emailsWithoutKeys(mails.url() + "/" + emails, line, database));

        sendOrdersTwice(business.get("topics"));
        sendMailsTwice(emails, "second");

        awaitInvoicesOnce(database);
        assertMailsSentOnce(worker, emails, "second");
        assertThat(text(database, "show server_version")).startsWith(line.version());
        assertAPolledRowBecomesAnInvoice(worker, line, line.suffix(), database);
    }

    @Order(5)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void aRowOfTheOutboxBecomesAnInvoice(WorkerVersion line) throws Exception {
        Database shop = database(PostgresVersion.V18, "shop_" + line.suffix(), "shop");
        Map<String, String> source = flow.config("source-outbox");
        source.put("database.dbname", shop.name());
        source.put("slot.name", "slot_" + line.suffix());
        source.put("transforms.outbox.route.topic.replacement", "orders-" + line.suffix());
        flow.run(rest(line), "source-" + line.suffix(), source);

        shop.run("""
                insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('order', 'routed', 'OrderPaid', 1,
                '{"orderId": "routed", "customer": "eve", "totalCents": 7, "lines": []}')""");

        Database business = servers.database(PostgresVersion.V18, "business_" + line.suffix());
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(text(
                                business, "select string_agg(customer, ',') from invoices where order_id = 'routed'"))
                        .isEqualTo("eve"));
        assertAPolledRowBecomesAnInvoice(line, PostgresVersion.V18, line.suffix(), business);
    }

    /** The manual uses these names. A worker accepts a short name only if no other plugin has a class of that name. */
    @Order(5)
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workers")
    void acceptsShortConverterNames(WorkerVersion line) throws Exception {
        String name = "short_" + line.suffix();
        Database business = database(PostgresVersion.V18, name + "_business", "business");
        Database shop = servers.database(PostgresVersion.V18, name + "_shop");
        Map<String, String> sink = business(name, PostgresVersion.V18, business);
        Map<String, String> source = flow.pollingSource(PostgresVersion.V18, shop, name);
        for (String option : List.of("key.converter", "value.converter", "header.converter")) {
            source.put(option, "StringConverter");
            sink.put(option, "StringConverter");
        }
        source.put("transforms.outbox.table.expand.json.payload", "false");
        sink.put("value.converter", "ExactJsonConverter");
        shop.run("""
                insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('order', 'short', 'OrderPaid', 1,
                '{"orderId": "short", "customer": "eve", "totalCents": 7, "lines": []}')""");

        flow.run(rest(line), name + "_source", source);
        flow.run(rest(line), name + "_sink", sink);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(business.rows("select customer from invoices"))
                        .containsExactly("eve"));
        sink.putAll(
                Map.of("name", name + "_sink", "key.converter", "LongConverter", "value.converter", "JsonConverter"));
        sink.put("previous.key.converter", "StringConverter");
        assertThat(rest(line).validate(sink.get("connector.class"), sink)).isEmpty();
        rest(line).delete(name + "_source");
        rest(line).delete(name + "_sink");
    }

    private void assertAPolledRowBecomesAnInvoice(
            WorkerVersion worker, PostgresVersion server, String suffix, Database business) throws Exception {
        String name = "polled_" + suffix;
        Database shop = servers.database(server, name);
        flow.run(rest(worker), name, flow.pollingSource(server, shop, "orders-" + suffix));
        shop.run("""
                insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('order', 'polled', 'OrderPaid', 1,
                '{"orderId": "polled", "customer": "eve", "totalCents": 7, "lines": []}')""");
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(business.rows("select customer from invoices where order_id = 'polled'"))
                    .containsExactly("eve");
            assertThat(text(shop, "select count(published_at) from outbox")).isEqualTo("1");
        });
        rest(worker).delete(name);
    }

    private Map<String, String> business(String topic, PostgresVersion line, Database database) throws Exception {
        Map<String, String> config = flow.config("sink-business");
        config.put("topics", topic);
        config.put("tasks.max", "1");
        config.put("connection.url", database.jdbcUrl());
        config.put("connection.user", servers.postgres(line).user());
        config.put("connection.password", servers.postgres(line).password());
        servers.kafka().createTopic(topic, 1);
        return config;
    }

    private void runEmails(WorkerVersion line, String name, Map<String, String> config) {
        servers.kafka().createTopic(name, 1);
        config.put("topics", name);
        flow.run(rest(line), name, config);
    }

    /** The configuration of an e-mail sink that has no idempotency keys, only a delivery table. */
    private Map<String, String> emailsWithoutKeys(String url, PostgresVersion line, Database database)
            throws Exception {
        Map<String, String> config = flow.emails(url);
        config.remove("idempotency.key.header");
        config.remove("key.window.ms");
        config.put("behavior.on.unknown", "fail");
        useDeliveryTable(config, line, database);
        return config;
    }

    private void useDeliveryTable(Map<String, String> config, PostgresVersion line, Database database) {
        config.put("delivery.table", "deliveries");
        config.remove("delivery.table.create");
        config.putIfAbsent("delivery.consumer", "emails");
        config.put("delivery.connection.url", database.jdbcUrl());
        config.put("delivery.connection.user", servers.postgres(line).user());
        config.put("delivery.connection.password", servers.postgres(line).password());
    }

    private void sendMailsTwice(String topic, String second) throws Exception {
        for (String order : List.of("first", second)) {
            String eventId = UUID.randomUUID().toString();
            flow.sendMail(topic, order, eventId);
            flow.sendMail(topic, order, eventId);
        }
    }

    private void assertMailsSentOnce(WorkerVersion line, String name, String second) {
        awaitOffset(line, name, MAILS_ORDERED);
        assertThat(mails.sent("/" + name))
                .satisfiesExactlyInAnyOrder(
                        mail -> assertThat(mail).contains("Your order first"),
                        mail -> assertThat(mail).contains("Your order " + second));
    }

    /** Waits until the connector has committed the offset after this number of records. */
    private void awaitOffset(WorkerVersion line, String connector, long records) {
        await().atMost(LIMIT)
                // the worker creates a new client for each request
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(rest(line)
                                .offsets(connector)
                                .at("/offsets/0/offset/kafka_offset")
                                .asLong())
                        .isEqualTo(records));
    }

    private void sendOrdersTwice(String topic) throws Exception {
        for (String order : List.of("first", "second")) {
            String eventId = UUID.randomUUID().toString();
            flow.sendOrder(topic, order, eventId);
            flow.sendOrder(topic, order, eventId);
        }
        flow.sendOrder(topic, "last", UUID.randomUUID().toString());
    }

    private void awaitInvoicesOnce(Database database) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(text(database, "select string_agg(order_id, ',' order by id) from invoices"))
                                .isEqualTo("first,second,last"));
        assertThat(text(database, "select string_agg(sku || reserved, ',' order by sku) from inventory"))
                .isEqualTo("first-sku2,last-sku2,second-sku2");
    }

    private JsonNode document(Map<String, String> products, String id) throws Exception {
        return flow.document(products.get("index.name.format"), id);
    }

    private ConnectRest rest(WorkerVersion line) {
        return servers.worker(line).rest();
    }

    /** Creates a database with a script of connect-configs. */
    private Database database(PostgresVersion line, String name, String script) throws Exception {
        Database database = servers.database(line, name);
        database.run(flow.sql(script));
        return database;
    }

    private static String text(Database database, String query) {
        try {
            return database.rows(query).get(0);
        } catch (SQLException e) {
            throw new AssertionError(query, e);
        }
    }
}
