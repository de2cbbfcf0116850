package io.effectivelyonce.endtoend.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.spring.ListenerSwitch.Source;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.KillableWorker;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.reporting.Cases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Replaces the relay and the listeners of a running Spring Boot application as the manual says. The test has its own
 * servers, because it kills the worker and uses the manual's names unchanged.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow") // CI has the switch in GroupSwitchIT and PollingOutboxIT, and a Spring application in SpringOrdersIT.
class SpringShopIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Checkout CHECKOUT = Checkout.find();
    private static final Path FOLDER = CHECKOUT.target().resolve("tests/spring-shop");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String RECIPE = "../examples/topic-to-topic/README.md";

    /** Each query lists the orders that have had one effect. The last one belongs to the listener that stays. */
    private static final List<String> EFFECTS = List.of(
            "select order_id from reservations",
            "select order_id from sales",
            "select order_id from invoices where cents = 4250",
            "select order_id from shipping_steps where type = 'OrderPlaced'");

    private static LocalStack stack;
    private static Mailpit mailpit;
    private static PageShell shell;
    private static ConnectWorker worker;
    private static Database service;
    private static SpringShop shop;
    private static SpringShopOrders orders;
    private static ListenerSwitch guide;

    @BeforeAll
    static void startServers() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
        Path folder = Folder.emptied(FOLDER);
        mailpit = Mailpit.start(folder.resolve("mail"));
        stack = LocalStack.in(folder.resolve("servers"))
                .postgres()
                .kafka()
                .connect(settings -> KillableWorker.configure(settings, CHECKOUT)
                        // The way back needs an orderly stop of the source, which a busy machine must not cut short.
                        .set("task.shutdown.graceful.timeout.ms", "60000")
                        .debeziumPostgres())
                .start();
        worker = stack.connect();
        worker.start();
        shell = new PageShell(shellIn(folder));
        service = stack.postgres().database("service");
        stack.kafka().createTopic("orders", 2);
        stack.kafka().createTopic("payments", 2);
        shop = new SpringShop(folder.resolve("servers"), stack, mailpit);
        shop.start();
        service.run(SpringShop.STOCK);
        orders = new SpringShopOrders(shop);
        guide = new ListenerSwitch(shell, shop, stack);
    }

    private static ProcessBuilder shellIn(Path folder) throws IOException {
        ProcessBuilder bash = CommandLineTools.shell(stack).directory(folder.toFile());
        bash.environment()
                .putAll(Map.of(
                        "SMTP_HOST", mailpit.host(),
                        "SMTP_PORT", Integer.toString(mailpit.port()),
                        "SMTP_SECURITY", "none"));
        return bash;
    }

    @AfterAll
    static void stopServers() {
        try (LocalStack servers = stack;
                Mailpit mail = mailpit;
                SpringShop application = shop;
                PageShell bash = shell) {
            stack = null;
        }
    }

    /** Makes one switch. With all cases, it also makes mistakes, goes back and switches again. */
    @Test
    @Order(1)
    @Tag("compatibility")
    void givesEachOrderEachEffectOnce() throws Exception {
        shop.post("/listeners/start");
        shop.post("/relay/start");
        // The rehearsal's oldest records and newest rows overlap, as they do in a quiet week.
        orders.place(15);
        awaitEffects();
        guide.prepare();
        if (Cases.areAllRun()) {
            switchBackAndForth();
        } else {
            switchOnce();
        }
        awaitEffects();
        // A repeated effect could come later than the last order's.
        guide.awaitSinks();
        awaitEffects();

        assertThat(service.rows("select reserved from stock where inspections > 0"))
                .containsExactly(Integer.toString(orders.placed().size()));
        assertMapsShortTypes();
    }

    private void switchOnce() throws Exception {
        try (Mailpit testServer = Mailpit.start(FOLDER.resolve("rehearsal"))) {
            rehearseAsPrinted(testServer);
        }
        switchTo(Source.POLLING);
        guide.check("$switched");
    }

    private void switchBackAndForth() throws Exception {
        String copyOfSentMails = rehearse();
        guide.misspell("notification", "OrderPlaced");
        guide.misspell("statistics", "OrderPaid");
        // The first switch copies no ids, so that only its offsets keep old mails from being sent again.
        // No orders arrive meanwhile, because verify would report the listener's mails since the sink was created.
        guide.replaceListeners();
        try (AutoCloseable flow = orders.flow()) {
            recoverFromWrongFilters();
            switchTo(Source.POLLING, copyOfSentMails);
        }
        crashAndRepair();
        try (AutoCloseable flow = orders.flow()) {
            goBackFrom(Source.POLLING);
            switchTo(Source.DEBEZIUM, copyOfSentMails);
        }
    }

    /** One sink misses some events and is corrected. Another one misses all, which its listener handles afterwards. */
    private void recoverFromWrongFilters() throws Exception {
        String order = orders.place(1);
        guide.replaceRelay(Source.DEBEZIUM);
        polling().until(() -> subjects().contains("Your order " + order + " is paid"));
        polling().until(() -> service.rows("select order_id from reservations").contains(order));
        guide.awaitSinks();
        assertThat(subjects()).doesNotContain("Your order " + order + " is placed");

        guide.correctNotification();
        orders.place(1);
        awaitMails(orders.placed());
        guide.check("$switched");

        guide.restoreListenersAfterMistake(Source.DEBEZIUM);
        restartRelay();
    }

    private void crashAndRepair() throws Exception {
        addTotals();
        crashWorker();
        // From the latest switch on, verify could also report what the listeners without ids have handled before it.
        Instant later = Instant.now();
        keepClaimsForThirtyDays();
        redriveMailAfterOutage();
        replay();
        orders.place(1);
        awaitRead();
        awaitEffects();
        assertTotals();
        guide.check(later.toString());
        PageConfig.of(RECIPE).forEach(connector -> worker.rest().delete(connector.name()));
    }

    /** Returns the SQL that copies the ids of sent mails. */
    private String rehearse() throws Exception {
        try (Mailpit testServer = Mailpit.start(FOLDER.resolve("rehearsal"))) {
            Database copy = rehearseAsPrinted(testServer);
            copy.run("truncate processed_event, processed_events");
            assertRehearsalFindsMistakes();

            ListenerRehearsal others = new ListenerRehearsal(shell, copy, rehearsedOrders());
            others.passFunctionAndOutbox();
            others.passGuardedUpsert();
            others.passIndex(FOLDER.resolve("search"));
            others.passRequests();
            others.passRetention();
            return others.passSentMails();
        }
    }

    /** Returns the database into which the rehearsal has written. */
    private static Database rehearseAsPrinted(Mailpit testServer) throws Exception {
        shell.paste("MAILPIT=" + testServer.host() + ":" + testServer.port());
        Database copy = guide.rehearse();
        int placed = rehearsedOrders();
        assertThat(placed).isBetween(11, 15);
        assertThat(testServer.count())
                .isEqualTo(placed + copy.rows("select id from invoices").size());
        return copy;
    }

    private static int rehearsedOrders() throws IOException {
        return Files.readAllLines(FOLDER.resolve("orders.jsonl")).size();
    }

    private static void assertRehearsalFindsMistakes() throws IOException {
        assertThat(Files.readString(FOLDER.resolve("payments.jsonl")))
                .as("the relay's times in seconds, and the outbox's times as text")
                .containsPattern(":\\d{10}\\.\\d{9}}")
                .containsPattern("T[\\d:.]+Z");
        String withoutSequence = """
                .["statements.order.sql"] = "insert into invoices (order_id, cents) values (:orderId, 1)"
                """;
        String timeAsVersion = """
                with_entries(select(.key | test("^(statements|when)") | not)) + {"version.from": "value.occurredAt",
                  "version.column": "version", "insert.mode": "upsert", "pk.mode": "record_key", "pk.fields": "id",
                  "auto.create": "true"}
                """;
        assertThat(failedRehearsal("statistics", timeAsVersion)).contains("rejected", "value.occurredAt");
        assertThat(failedRehearsal("invoice", withoutSequence)).contains("column id");
    }

    /**
     * Tests the first payments with a connector that a jq filter has changed, and returns the output of the failure.
     */
    private static String failedRehearsal(String sink, String change) throws IOException {
        return shell.paste("""
                jq '.config |= (%s)' %s.json > wrong.json
                head -2 payments.jsonl > first.jsonl
                ! effectively-once test wrong.json --records first.jsonl --user $PGUSER --target $copy 2>&1 || false
                """.formatted(change, sink));
    }

    /** One order surely waits in the outbox for the source, and another one surely comes after its first rows. */
    private void switchTo(Source source, String... copies) throws Exception {
        guide.replaceListeners(copies);
        orders.place(1);
        guide.replaceRelay(source);
        awaitEffects();
        orders.place(1);
        awaitEffects();
    }

    private void goBackFrom(Source source) throws Exception {
        guide.restoreListeners(source);
        restartRelay();
    }

    private void restartRelay() throws Exception {
        orders.place(1);
        shop.post("/relay/start");
        awaitEffects();
    }

    /** The recipe's connectors are a new consumer, which reads the records of the relay and of both sources. */
    private void addTotals() throws Exception {
        stack.postgres().database("stats").run(PageConfig.hereDocuments(RECIPE).get(0));
        List<PageConfig> connectors = PageConfig.of(RECIPE);
        Map<String, String> sink = connectors.get(0).options();
        sink.putAll(Map.of(
                "topics", "payments",
                "event.id.from", "value.eventId",
                "when.from", "header.__TypeId__",
                "statements.count.when.in", "com.example.shop.OrderPaid",
                "statements.publish.when.in", "com.example.shop.OrderPaid"));
        for (PageConfig connector : connectors) {
            guide.create(connector);
        }
    }

    /** The worker dies while orders wait in the outbox, and the last rows are published again. */
    private void crashWorker() throws Exception {
        String last = orders.place(1);
        // A mail that is in flight at the crash would be unknown.
        awaitRead();
        assertTotals();
        worker.kill();
        orders.place(20);
        service.run("update outbox_event set published_at = null where aggregate_id = '" + last + "'");
        worker.start();
        awaitRead();
        awaitEffects();
    }

    /** Returns a connector's options, with those of a section of the manual. */
    private static Map<String, String> configWith(String connector, String section) throws IOException {
        Map<String, String> config = JSON.convertValue(worker.rest().config(connector), new TypeReference<>() {});
        String options = PageConfig.blocks(section, "json").get(0);
        config.putAll(JSON.readValue("{" + options + "}", new TypeReference<Map<String, String>>() {}));
        return config;
    }

    private void keepClaimsForThirtyDays() throws Exception {
        Map<String, String> config = configWith("inventory", "reference/ids-and-versions.md#Set a retention period");
        String advice = worker.rest()
                .validate(config.get("connector.class"), config)
                .get("dedupe.table.name")
                .get(0);
        service.run(advice.substring(advice.indexOf("ALTER TABLE")));
        worker.rest().put("inventory", config);
    }

    private void redriveMailAfterOutage() throws Exception {
        worker.rest()
                .put("notification", configWith("notification", "reference/retries.md#Limit the number of attempts"));
        mailpit.stop();
        orders.place(1);
        topic("dead-letters.notification").records(2);
        // The server stays down until the sink has committed both records, because a late attempt would send one.
        awaitRead();
        mailpit.start();
        CommandRun open = CommandRun.on(worker, "dead-letters list notification");
        assertThat(open.output()).contains("open: 2", "record.max.attempts allows have failed");

        CommandRun.on(worker, "dead-letters redrive notification --all --execute")
                .succeeded();
        awaitEffects();
    }

    /** Only a sink that has its listener's table may read what came before the switch. */
    private void replay() throws Exception {
        shell.paste("effectively-once replay inventory --from beginning --execute");
        shell.paste("effectively-once replay notification --from $switched --execute");
    }

    /** The listener that stays must still read the full class names, which the relay sends. */
    private void assertMapsShortTypes() throws Exception {
        shop.restartWith(ListenerSwitch.typeMapping());
        service.run("""
                insert into outbox_event (id, topic, aggregate_id, type, created_at, payload)
                select gen_random_uuid(), 'orders', 'mapped', type, now(),
                  jsonb_build_object('eventId', gen_random_uuid(), 'orderId', 'mapped', 'customer', 'ann', 'totalCents', 1)
                from unnest(array['PLACED', 'PAID', 'com.example.shop.OrderPaid']) type""");
        String steps = "select type from shipping_steps where order_id = 'mapped'";
        polling()
                .untilAsserted(() -> assertThat(service.rows(steps))
                        .containsExactlyInAnyOrder("OrderPlaced", "OrderPaid", "OrderPaid"));
    }

    /** The pauses are long, because each check reads all orders, which takes processor time from the servers. */
    private static ConditionFactory polling() {
        return await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(500));
    }

    private static RawTopic topic(String name) {
        return new RawTopic(stack.kafka().bootstrapServers(), name);
    }

    private void awaitRead() {
        awaitPublished(service, "outbox_event");
        guide.awaitSinks();
        topic("orders").awaitReadByGroup("shop");
    }

    private static void awaitPublished(Database database, String outbox) {
        polling()
                .until(() -> database.rows("select id from " + outbox + " where published_at is null")
                        .isEmpty());
    }

    /** Waits until the orders so far have had all their effects, and fails if any order has had one twice. */
    private void awaitEffects() throws SQLException {
        List<String> placed = orders.placed();
        for (String effect : EFFECTS) {
            polling()
                    .untilAsserted(
                            () -> assertThat(service.rows(effect)).as(effect).containsAll(placed));
            assertThat(service.rows(effect)).as(effect).doesNotHaveDuplicates();
        }
        awaitMails(placed);
    }

    private static void awaitMails(List<String> placed) {
        List<String> expected = placed.stream()
                .flatMap(id -> Stream.of("Your order " + id + " is placed", "Your order " + id + " is paid"))
                .toList();
        polling().untilAsserted(() -> assertThat(subjects()).containsAll(expected));
        assertThat(subjects()).doesNotHaveDuplicates();
    }

    private static List<String> subjects() {
        return mailpit.mails().stream().map(mail -> mail.subject()).toList();
    }

    private void assertTotals() {
        topic("payments").awaitReadBy("orders-to-totals");
        awaitPublished(stack.postgres().database("stats"), "stats_outbox");
        assertThat(topic("order-stats").records(orders.placed().size()))
                .allSatisfy(record -> assertThat(RawTopic.text(record.value())).contains("\"orders\": 1,"))
                .map(record -> RawTopic.text(record.key()))
                .containsExactlyInAnyOrderElementsOf(orders.placed());
    }

    @Test
    @Order(2)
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

        guide.create(sink);

        topic("shop-orders").awaitReadBy(sink.name());
        assertThat(views.rows("select name from products")).containsExactly("new");
        CommandRun verify = CommandRun.on(worker, "verify " + sink.name());
        assertThat(verify.output()).contains("0 wrong, 2 not checked");
        assertThat(verify.exitCode()).isEqualTo(1);
    }
}
