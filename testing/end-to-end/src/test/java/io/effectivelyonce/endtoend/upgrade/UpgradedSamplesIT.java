package io.effectivelyonce.endtoend.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Publisher;
import io.effectivelyonce.endtoend.environment.SearchApi;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.upgrade.SampleService.Request;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mail.ReceivedMail;
import io.effectivelyonce.localstack.mail.SmtpProxy;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades every sample sink of the last release, with that release's files and a role that can't alter tables. The
 * release leaves dead letters, a blocked key and requests in doubt to today's version, which also replays what the
 * release has written.
 */
@Tag("slow")
class UpgradedSamplesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final MySqlVersion MYSQL = MySqlVersion.MYSQL_8_4;
    private static final String GRANT_ROWS = """
            grant select, insert, update, delete on all tables in schema public to sink;
            grant usage on all sequences in schema public to sink""";
    private static final String QUEUE = "errors.deadletterqueue.topic.name";

    /** It has no claims, so a replay would double its rows, and a re-drive needs --force. */
    private static final String NAIVE = "sink-naive";

    private static final String SMTP = "sink-smtp";

    /** It has no dead letter queue, and reads what catalog-join has written. */
    private static final String JOINED = "joined-catalog-index";

    /** This order has the key of the rejected one, so it waits in the sinks that preserve key order. */
    private static final int WAITING = 5;

    private static final List<String> INDICES = List.of("products", "orders");

    private final Checkout checkout = Checkout.find();
    private final Map<String, Map<String, String>> sinks = new TreeMap<>();
    private final SoftAssertions softly = new SoftAssertions();

    private Path folder;
    private Checkout samples;
    private LocalStack stack;
    private Database postgres;
    private Database mysql;
    private SearchApi search;
    private Publisher publisher;
    private SampleService service;
    private Mailpit mailpit;
    private SmtpProxy proxy;

    @BeforeEach
    void startServers() throws Exception {
        Prerequisites.require(MYSQL.isAvailable(), MYSQL.missing());
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
        folder = Folder.emptied(checkout.target().resolve("tests/upgraded-samples"));
        samples = Release.LAST.samples(checkout);
        Path plugins = Files.copy(Release.LAST.archive(checkout), folder.resolve("plugins.zip"));
        service = new SampleService();
        mailpit = Mailpit.start(folder);
        proxy = new SmtpProxy(mailpit.port());
        stack = LocalStack.in(folder.resolve("stack"))
                .postgres()
                .mysql(MYSQL)
                .kafka()
                .elasticsearch()
                .connect(worker -> worker.properties(samples.configs().resolve("worker.properties"))
                        .set("offset.flush.interval.ms", 500)
                        .longTimeouts()
                        .env("SMTP_HOST", mailpit.host())
                        .env("SMTP_PORT", Integer.toString(proxy.port()))
                        .env("MAIL_API_KEY", "token")
                        .env("STRIPE_SECRET_KEY", "token")
                        .env("WEBHOOK_SECRET", "whsec_" + "A".repeat(32))
                        .debeziumPostgres()
                        .plugin(plugins))
                .start();
        postgres = stack.postgres().database("business");
        mysql = stack.mysql().database("business");
        search = new SearchApi(stack.elasticsearch().url());
        publisher = new Publisher(stack.kafka().bootstrapServers());
    }

    @AfterEach
    void stopServers() throws Exception {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
        for (AutoCloseable part : Arrays.asList(publisher, stack, proxy, mailpit, service)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    void upgradesEverySampleSink() throws Exception {
        deploySamples();
        SampleOrders.publish(publisher, 1);
        awaitCaughtUp();
        leaveUnfinished(2, 3);
        forbidAlteringTables();

        addLinesThatTheCliPrints();
        upgrade();
        SampleOrders.publish(publisher, 4);
        awaitCaughtUp();
        replay();
        assertOneEffectOf(List.of(1, 3, 4, WAITING), List.of(1, 3, 4));
        removeCauseOfRejections();
        redrive(2);
        assertOneEffectOf(List.of(1, 2, 3, 4, WAITING), List.of(1, 2, 3, 4, WAITING));
        softly.assertThat(postgres.rows("select consumer from deliveries where status = 'unknown'"))
                .containsExactly(SMTP);
        softly.assertAll();
    }

    /** The samples keep their options, except for their role, the service's address and names that would collide. */
    private void deploySamples() throws IOException, SQLException {
        postgres.run(samples.sql("business"), samples.text("joined/catalog.sql"));
        mysql.run(samples.text("mysql/business.sql"));
        postgres.run("""
                create role sink login password 'sink';
                grant set on parameter session_replication_role to sink;
                grant create on schema public to sink;""" + GRANT_ROWS);
        mysql.run("create user sink identified by 'sink'", "grant all on business.* to sink");
        for (String index : INDICES) {
            search.request("PUT", "/" + index, "{\"mappings\": " + amountField(false) + "}");
        }
        for (String sample : sampleSinks()) {
            String name = sample.replace('/', '-');
            Map<String, String> config = samples.config(sample);
            config.replaceAll((option, value) -> option.matches(".*connection\\.(user|password)") ? "sink" : value);
            config.replace("http.api.url", service.urlFor(name));
            if (name.equals(SMTP)) {
                config.put("smtp.security", "none");
            }
            if (config.containsKey("webhook.secrets")) {
                config.put("key.window.ms", "86400000"); // this service remembers the IDs of webhooks
            }
            config.replace(QUEUE, "dead-letters." + name);
            sinks.put(name, config);
        }
        sinks.values().stream()
                .flatMap(config ->
                        Stream.concat(Stream.of(config.get("topics").split(",")), Stream.ofNullable(config.get(QUEUE))))
                .distinct()
                .forEach(topic -> stack.kafka().createTopic(topic, 1));
        sinks.forEach(rest()::put);
        rest().put("catalog-outbox", samples.config("joined/catalog-outbox"));
    }

    private List<String> sampleSinks() throws IOException {
        try (Stream<Path> files = Files.walk(samples.configs())) {
            return files.map(file -> samples.configs().relativize(file).toString())
                    .filter(file -> file.endsWith(".json") && !file.startsWith("monitoring"))
                    .map(file -> file.substring(0, file.lastIndexOf('.')))
                    .filter(sample -> samples.config(sample)
                            .get("connector.class")
                            .matches("io\\.effectivelyonce.*SinkConnector"))
                    .toList();
        }
    }

    /** Makes one order a dead letter of every sink, and leaves the requests and the mail of another one in doubt. */
    private void leaveUnfinished(int rejected, int inDoubt) throws Exception {
        String invoices = " add constraint rejection check (order_id <> 'order-" + rejected + "')";
        String orders = "alter table orders add constraint rejected_row check (id <> " + rejected + ")";
        postgres.run(
                "alter table invoices" + invoices,
                "alter table invoices_naive" + invoices,
                "alter table catalog add constraint rejection check (sku <> 'order-" + rejected + "')",
                orders);
        mysql.run("alter table invoices" + invoices, orders);
        ignoreLargeAmounts(false);
        service.fail(rejected, inDoubt);
        Map<String, Integer> before = new TreeMap<>();
        sinksWithQueue().forEach(sink -> before.put(sink, deadLetters(sink)));

        SampleOrders.publishUnusual(publisher, rejected);
        awaitCaughtUp();
        before.forEach(
                (sink, count) -> softly.assertThat(deadLetters(sink)).as(sink).isGreaterThan(count));

        SampleOrders.publishUnderKeyOf(publisher, WAITING, rejected);
        awaitCaughtUp();
        proxy.loseReplies(1);
        SampleOrders.publish(publisher, inDoubt);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(service.unanswered())
                        .filteredOn(request -> request.order() == inDoubt)
                        .map(Request::sink)
                        .hasSameElementsAs(httpSinks()));
        awaitReadBy(SMTP);
    }

    private void forbidAlteringTables() throws SQLException {
        postgres.run("reassign owned by sink to current_user; revoke create on schema public from sink;" + GRANT_ROWS);
        mysql.run("revoke create, alter, drop, index on business.* from sink");
    }

    private void removeCauseOfRejections() throws IOException, SQLException {
        String orders = "alter table orders drop constraint rejected_row";
        for (String table : List.of("invoices", "invoices_naive", "catalog")) {
            postgres.run("alter table " + table + " drop constraint rejection");
        }
        postgres.run(orders);
        mysql.run("alter table invoices drop constraint rejection", orders);
        ignoreLargeAmounts(true);
        service.acceptAgain();
    }

    private void ignoreLargeAmounts(boolean ignore) throws IOException {
        for (String index : INDICES) {
            search.request("PUT", "/" + index + "/_mapping", amountField(ignore));
        }
    }

    private static String amountField(boolean ignoreLarge) {
        return "{\"properties\": {\"totalCents\": {\"type\": \"short\", \"ignore_malformed\": " + ignoreLarge + "}}}";
    }

    private void addLinesThatTheCliPrints() {
        UpgradeSteps steps = new UpgradeSteps(stack.connect(), sinks);
        steps.addLines(steps.check());
        steps.check().forEach(connector -> {
            softly.assertThat(connector.path("add")).isEmpty();
            // The old sinks have rejected one order too.
            softly.assertThat(connector.path("remaining"))
                    .allMatch(step -> step.asText().startsWith("the sink can't process the record"));
        });
    }

    private void upgrade() throws IOException {
        stack.connect().stop();
        Files.copy(checkout.bundle(), folder.resolve("plugins.zip"), StandardCopyOption.REPLACE_EXISTING);
        service.respondAgain();
        stack.connect().start();
        new UpgradeSteps(stack.connect(), sinks).awaitUpgraded(checkout);
    }

    private void replay() {
        List<String> replayed =
                sinks.keySet().stream().filter(sink -> !sink.equals(NAIVE)).toList();
        replayed.forEach(rest()::stop);
        replayed.forEach(rest()::resetOffsets);
        replayed.forEach(rest()::resume);
        awaitCaughtUp();
    }

    private void redrive(int order) throws IOException {
        Path corrected = Files.writeString(folder.resolve("corrected.json"), SampleOrders.event(order));
        for (String sink : sinksWithQueue()) {
            String options = switch (sink) {
                case SMTP -> "--key order-" + order + " --value-file " + corrected;
                case NAIVE -> "--all --force";
                default -> "--all --out-of-order";
            };
            CommandRun.on(stack.connect(), "dead-letters redrive " + sink + " " + options + " --execute")
                    .succeeded();
        }
        awaitCaughtUp();
    }

    private void awaitCaughtUp() {
        sinks.keySet().stream().filter(sink -> !sink.equals(JOINED)).forEach(this::awaitReadBy);
        await().atMost(LIMIT)
                .until(() -> postgres.rows("select id from catalog_outbox where published_at is null")
                        .isEmpty());
        awaitReadBy(JOINED);
    }

    /** Only the first topic of a sink has records. */
    private void awaitReadBy(String sink) {
        topic(sinks.get(sink).get("topics").split(",", -1)[0]).awaitReadBy(sink);
    }

    private void assertOneEffectOf(List<Integer> orders, List<Integer> booked) throws IOException, SQLException {
        for (Database database : List.of(postgres, mysql)) {
            assertRows(database, "select order_id from invoices", booked);
            assertRows(database, "select order_id from ledger", booked);
            assertRows(database, "select aggregateid from email_outbox", booked);
            assertRows(database, "select sku from inventory where reserved = 1 and movements = 1", booked);
            assertRows(database, "select id from orders", orders);
        }
        assertRows(postgres, "select aggregateid from catalog_outbox", orders);
        assertRows(postgres, "select order_id from invoices_naive", orders);
        for (String index : List.of("products", "orders", "catalog")) {
            search.request("POST", "/" + index + "/_refresh");
            assertOrders(index, search.request("GET", "/" + index + "/_search").findValuesAsText("_id"), orders);
        }
        for (String sink : httpSinks()) {
            softly.assertThat(service.accepted())
                    .as(sink)
                    .filteredOn(request -> request.sink().equals(sink))
                    .map(Request::order)
                    .containsExactlyInAnyOrderElementsOf(orders);
        }
        // A request in doubt must have come again with the same key and the same body.
        softly.assertThat(service.accepted()).containsAll(service.unanswered());
        assertOrders(SMTP, mailpit.mails().stream().map(ReceivedMail::subject).toList(), orders);
    }

    private void assertRows(Database database, String query, List<Integer> orders) throws SQLException {
        assertOrders(database.jdbcUrl() + ": " + query, database.rows(query), orders);
    }

    private void assertOrders(String place, List<String> found, List<Integer> orders) {
        softly.assertThat(found)
                .as(place)
                .map(text -> Integer.valueOf(text.replaceAll("\\D", "")))
                .containsExactlyInAnyOrderElementsOf(orders);
    }

    private List<String> httpSinks() {
        return sinksWith("http.api.url");
    }

    private List<String> sinksWithQueue() {
        return sinksWith(QUEUE);
    }

    private List<String> sinksWith(String option) {
        return sinks.keySet().stream()
                .filter(sink -> sinks.get(sink).containsKey(option))
                .toList();
    }

    private int deadLetters(String sink) {
        return topic(sinks.get(sink).get(QUEUE)).records().size();
    }

    private RawTopic topic(String name) {
        return new RawTopic(stack.kafka().bootstrapServers(), name);
    }

    private ConnectRest rest() {
        return stack.connect().rest();
    }
}
