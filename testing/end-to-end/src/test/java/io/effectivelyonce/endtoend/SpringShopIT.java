package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.environment.CliJvm;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mail.ReceivedMail;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Replaces the relay and the listeners of a Spring team's shop as the manual says, on the tables that Hibernate has
 * created. The test has its own servers, because it kills the worker and uses the manual's names unchanged.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SpringShopIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Checkout CHECKOUT = Checkout.find();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String GUIDE = "guides/migrating.md#From your own consumer";
    private static final String RECIPE = "recipes/topic-to-topic.md";
    private static final List<String> LISTENERS = List.of("inventory", "invoice", "notification", "analytics");

    private static final String OUTBOX = """
            create table outbox_event (id uuid primary key, aggregate_id varchar(255), type varchar(255), payload jsonb,
              created_at timestamp(6) with time zone, published_at timestamp(6) with time zone)""";

    private static final String TABLES = """
            create table processed_event (consumer varchar(255), event_id varchar(255),
              processed_at timestamp(6) with time zone, unique (consumer, event_id));
            create table processed_events (event_id uuid primary key);
            create table reservations (order_id text);
            create table invoices (order_id text, amount numeric)""";

    /** The row's id differs from the event's. Each order has its own customer, and so its own statistic. */
    private static final String PLACE_ORDERS = """
            insert into outbox_event
            select gen_random_uuid(), 'o-' || n, 'ORDER_CREATED', jsonb_build_object('eventId', gen_random_uuid(),
              'orderId', 'o-' || n, 'type', 'ORDER_CREATED', 'amount', 42.5, 'occurredAt', now(),
              'email', n || '@example.com', 'customer', 'o-' || n, 'totalCents', 4250), clock_timestamp()
            from generate_series(%d, %d) n""";

    /** The listeners record each event's id together with its effect. */
    private static final String OLD_LISTENERS = """
            with claimed as (insert into processed_event select 'inventory', payload ->> 'eventId', now() from outbox_event
                             on conflict do nothing returning event_id)
            insert into reservations select aggregate_id from outbox_event join claimed on event_id = payload ->> 'eventId';
            with claimed as (insert into processed_events select (payload ->> 'eventId')::uuid from outbox_event
                             on conflict (event_id) do nothing returning event_id::text)
            insert into invoices select aggregate_id, 42.5 from outbox_event join claimed on event_id = payload ->> 'eventId'""";

    private static final int OLD_ORDERS = 3;

    private static LocalStack stack;
    private static Mailpit mailpit;
    private static PageShell shell;
    private static ConnectWorker worker;
    private static Database service;
    private static int orders;

    @BeforeAll
    static void startServers() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
        Path folder = Folder.emptied(CHECKOUT.target().resolve("tests/spring-shop"));
        mailpit = Mailpit.start(folder.resolve("mail"));
        stack = LocalStack.in(folder.resolve("servers"))
                .postgres()
                .kafka()
                .connect(
                        settings -> KillableWorker.configure(settings, CHECKOUT).plugin("debezium-postgres"))
                .start();
        worker = stack.connect();
        worker.start();
        shell = new PageShell(shellIn(folder));
    }

    private static ProcessBuilder shellIn(Path folder) throws IOException {
        PostgresServer postgres = stack.postgres();
        ProcessBuilder bash = new ProcessBuilder().directory(folder.toFile());
        Map<String, String> variables = bash.environment();
        variables.putAll(worker.commandEnvironment());
        variables.putAll(Map.of(
                "CONNECT", worker.url(),
                "KAFKA", stack.kafka().bootstrapServers(),
                "POSTGRES", postgres.host() + ":" + postgres.port(),
                "PGHOST", postgres.host(),
                "PGPORT", Integer.toString(postgres.port()),
                "PGDATABASE", "postgres",
                "PGUSER", postgres.user(),
                "PGPASSWORD", postgres.password(),
                "SMTP_HOST", mailpit.host(),
                "SMTP_PORT", Integer.toString(mailpit.port())));
        variables.put("JAVA_OPTS", CliJvm.options());
        Path cli = CHECKOUT.root().resolve("cli/target/unpacked/unpacked/bin");
        variables.put("PATH", cli + File.pathSeparator + CommandLineTools.path(CHECKOUT));
        return bash;
    }

    @AfterAll
    static void stopServers() {
        try (LocalStack servers = stack;
                Mailpit mail = mailpit;
                PageShell bash = shell) {
            stack = null;
        }
    }

    @Test
    @Order(1)
    void givesEachOrderEachEffectOnce() throws Exception {
        runOldService();
        List<String> steps = PageConfig.blocks(GUIDE, "sh");
        for (String step : steps.subList(0, steps.size() - 1)) {
            shell.paste(step);
        }
        replaceAnalyticsAndRelay();
        placeOrders(20);
        awaitEffects();

        // The worker dies while orders wait in the outbox, and the last rows are published again.
        worker.kill();
        placeOrders(20);
        service.run("update outbox_event set published_at = null where aggregate_id in ('o-22', 'o-23')");
        worker.start();
        awaitEffects();

        send(
                service.rows("select payload from outbox_event where aggregate_id = 'o-5'")
                        .get(0),
                null);
        keepClaimsForThirtyDays();
        redriveMailAfterOutage();
        replay();
        placeOrders(1);
        awaitEffects();
        shell.paste(steps.get(steps.size() - 1));

        // The old listeners can take over again: they find every event in their tables.
        service.run(OLD_LISTENERS);
        assertEffects();
    }

    /** The old relay has sent some events without headers an hour ago, and the listeners have handled them. */
    private void runOldService() throws Exception {
        service = stack.postgres().database("service");
        service.run(OUTBOX, TABLES);
        stack.kafka().createTopic("orders", 1);
        placeOrders(OLD_ORDERS);
        service.run(
                "update outbox_event set created_at = created_at - interval '1 hour', published_at = now() - interval '1 hour'",
                OLD_LISTENERS);
        long anHourAgo = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (String payload : service.rows("select payload from outbox_event order by created_at")) {
            RecordMetadata sent = send(payload, anHourAgo);
            offsets.put(new TopicPartition(sent.topic(), sent.partition()), new OffsetAndMetadata(sent.offset() + 1));
        }
        try (Admin admin = stack.kafka().admin()) {
            for (String group : LISTENERS) {
                admin.alterConsumerGroupOffsets(group, offsets).all().get();
            }
        }
    }

    private void replaceAnalyticsAndRelay() throws Exception {
        List<String> recipe = PageConfig.hereDocuments(RECIPE);
        stack.postgres().database("stats").run(recipe.get(0));
        shell.paste("jq '.config' <<END | replace_listener analytics\n" + recipe.get(1) + "END");
        post(recipe.get(2));
        String relay = PageConfig.hereDocuments("guides/outbox-polling.md#Take over an existing outbox")
                .get(2);
        post(relay.replace("/store", "/service").replace("order-events", "orders"));
    }

    private static void post(String connector) throws IOException {
        shell.paste("curl -sS -H 'Content-Type: application/json' --data @- $CONNECT/connectors <<END\n" + connector
                + "END");
    }

    private void keepClaimsForThirtyDays() throws Exception {
        Map<String, String> config = JSON.convertValue(worker.rest().config("inventory"), new TypeReference<>() {});
        String options = PageConfig.blocks("reference/ids-and-versions.md#Set a retention", "json")
                .get(0);
        config.putAll(JSON.readValue("{" + options + "}", new TypeReference<Map<String, String>>() {}));
        String advice = worker.rest()
                .validate(config.get("connector.class"), config)
                .get("dedupe.table.name")
                .get(0);
        service.run(advice.substring(advice.indexOf("ALTER TABLE")));
        worker.rest().put("inventory", config);
    }

    private void redriveMailAfterOutage() throws Exception {
        mailpit.stop();
        placeOrders(1);
        new RawTopic(stack.kafka().bootstrapServers(), "dead-letters.notification").records(1);
        mailpit.start();
        awaitRead();
        CommandRun open = CommandRun.on(worker, "dead-letters list notification");
        assertThat(open.output()).contains("open: 1", "record.max.attempts allows have failed");

        CommandRun.on(worker, "dead-letters redrive notification --all --execute")
                .succeeded();
        awaitEffects();
    }

    /** Only a sink that has its listener's table may read what came before the switch. */
    private void replay() throws Exception {
        shell.paste("effectively-once replay inventory --from beginning --execute");
        shell.paste("effectively-once replay notification --from $switched --execute");
    }

    private static void placeOrders(int count) throws SQLException {
        service.run(PLACE_ORDERS.formatted(orders + 1, orders + count));
        orders += count;
    }

    private static RecordMetadata send(String payload, Long timestamp) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", stack.kafka().bootstrapServers());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            String key = JSON.readTree(payload).path("orderId").asText();
            return producer.send(new ProducerRecord<>("orders", null, timestamp, key, payload))
                    .get();
        }
    }

    private void awaitEffects() throws Exception {
        awaitRead();
        awaitPublished(stack.postgres().database("stats"), "stats_outbox");
        assertEffects();
    }

    private void awaitRead() {
        awaitPublished(service, "outbox_event");
        LISTENERS.forEach(new RawTopic(stack.kafka().bootstrapServers(), "orders")::awaitReadByGroup);
    }

    private static void awaitPublished(Database database, String outbox) {
        await().atMost(LIMIT)
                .until(() -> database.rows("select id from " + outbox + " where published_at is null")
                        .isEmpty());
    }

    /** The old listeners have sent the mails and the statistics of the old orders, so the connectors must not. */
    private void assertEffects() throws SQLException {
        List<String> all = new ArrayList<>();
        for (int n = 1; n <= orders; n++) {
            all.add("o-" + n);
        }
        List<String> afterSwitch = all.subList(OLD_ORDERS, orders);
        assertThat(service.rows("select order_id from reservations")).containsExactlyInAnyOrderElementsOf(all);
        assertThat(service.rows("select order_id from invoices")).containsExactlyInAnyOrderElementsOf(all);
        assertThat(mailpit.mails())
                .map(ReceivedMail::subject)
                .map(subject -> subject.replace("Your order ", ""))
                .containsExactlyInAnyOrderElementsOf(afterSwitch);
        assertThat(new RawTopic(stack.kafka().bootstrapServers(), "order-stats").records(afterSwitch.size()))
                .allSatisfy(record -> assertThat(RawTopic.text(record.value())).contains("\"orders\": 1,"))
                .map(record -> RawTopic.text(record.key()))
                .containsExactlyInAnyOrderElementsOf(afterSwitch);
    }

    @Test
    @Order(2)
    void publishesUnsentRowsWithDebezium() throws Exception {
        String page = "guides/outbox-debezium.md";
        String takeOver = page + "#Take over an existing outbox";
        stack.postgres()
                .database("hotel")
                .run(
                        OUTBOX,
                        PLACE_ORDERS.formatted(1, 2),
                        "update outbox_event set published_at = now() where aggregate_id = 'o-1'",
                        PageConfig.blocks(takeOver, "sql").get(0),
                        "create role debezium login replication password 'secret'",
                        "grant select on outbox_event to debezium");
        PageConfig source = PageConfig.of(page).get(0);
        Properties options = new Properties();
        options.load(new StringReader(PageConfig.blocks(takeOver, "properties").get(0)));
        options.stringPropertyNames().forEach(name -> source.options().put(name, options.getProperty(name)));
        source.options().remove("transforms.outbox.table.field.event.version");
        source.options().replace("transforms.outbox.route.topic.replacement", "orders", "captured-orders");

        post(JSON.writeValueAsString(Map.of("name", source.name(), "config", source.options())) + "\n");

        assertThat(new RawTopic(stack.kafka().bootstrapServers(), "captured-orders").records(1))
                .map(record -> RawTopic.text(record.key()))
                .containsExactly("o-2");
    }

    @Test
    @Order(3)
    void keepsNewestVersionOfEventsWithoutIds() throws Exception {
        Database views = stack.postgres().database("views");
        views.run("create table products (id text primary key, name text, version bigint not null)");
        String upsert = PageConfig.blocks("guides/jdbc-statements.md#Keep only the newest state", "sql")
                .get(0);
        PageConfig sink = PageConfig.of("guides/jdbc-statements.md").get(0);
        sink.options().keySet().removeIf(name -> name.startsWith("statements.") || name.equals("event.id.from"));
        sink.options()
                .putAll(Map.of(
                        "connection.url",
                        views.jdbcUrl(),
                        "dedupe.mode",
                        "none",
                        "statements",
                        "product",
                        "statements.product.sql",
                        upsert.replace(":header.version", ":version")));
        stack.kafka().createTopic("shop-orders", 1);
        shell.paste("""
                kafka-console-producer.sh --bootstrap-server $KAFKA --topic shop-orders <<'END'
                {"id": "p-1", "name": "new", "version": 2}
                {"id": "p-1", "name": "old", "version": 1}
                END""");

        post(JSON.writeValueAsString(Map.of("name", sink.name(), "config", sink.options())) + "\n");

        new RawTopic(stack.kafka().bootstrapServers(), "shop-orders").awaitReadBy(sink.name());
        assertThat(views.rows("select name from products")).containsExactly("new");
    }
}
