package io.effectivelyonce.endtoend.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.proxy.LostCommitProxy;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The samples of connect-configs/mysql from the outbox row to invoice, stock and mail, on a stack without PostgreSQL.
 */
@Tag("slow")
class MySqlPipelineIT {
    private static final Limit LIMIT = Limit.ofSeconds(180).lookingEvery(Duration.ofMillis(200));
    private static final String BUSINESS = "sink-business";
    private static final String EMAILS = "sink-emails";
    private static final String CONTROL = "sink-naive";
    private static final List<String> SINKS = List.of(BUSINESS, EMAILS, CONTROL);

    /** Enough for every partition to get some. */
    private static final int ORDERS = 40;

    private final Checkout checkout = Checkout.find();
    private final MailProvider mail = MailProvider.withKeys();
    private final Map<String, LostCommitProxy> proxies = new HashMap<>();
    private final Set<String> losingNextAnswer = ConcurrentHashMap.newKeySet();
    private final Operator operator = new Operator(this::rest, Set.of());
    private LocalStack stack;
    private Database business;
    private MySqlShop shop;

    @AfterEach
    void stopServers() {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
        proxies.values().forEach(LostCommitProxy::close);
        mail.close();
    }

    @Test
    void throughDebeziumOnMySqlEachOrderHasItsEffectsOnce() throws Exception {
        startServers(MySqlVersion.MYSQL_8_4);
        // these events come from Debezium's snapshot, and the later ones from the binary log
        shop.sell(ORDERS);
        for (String source : List.of("source-outbox", "source-email-outbox")) {
            rest().put(source, MySqlSampleUser.config(checkout, source));
        }

        assertOnlyTheControlDoublesUnderFaults();
    }

    @Test
    void throughPollingOnMariaDbEachOrderHasItsEffectsOnce() throws Exception {
        startServers(MySqlVersion.MARIADB);
        business.run(sql("polling/email-outbox"));
        stack.mysql().database("shop").run(sql("polling/outbox"));
        shop.sell(ORDERS);
        for (String source : List.of("source-outbox", "source-email-outbox")) {
            rest().put(source, MySqlSampleUser.config(checkout, "polling/" + source));
        }

        assertOnlyTheControlDoublesUnderFaults();
    }

    private void assertOnlyTheControlDoublesUnderFaults() throws SQLException {
        registerSinks();
        assertEachEffectOnce();
        NightlyScript.awaitSilence(stack.connect());

        loseCommitAnswers();
        killBetweenClaimAndCommit(stack.connect());
        killBetweenClaimAndCommit(stack.mysql());
        killWorkerWhileMailsAreUnanswered();
        int replayed = shop.invoices.size();
        replay();

        await(
                "the control to double each invoice",
                () -> rows("select 1 from invoices_naive group by order_id having count(*) > 1")
                                .size()
                        >= replayed);
        assertThat(rows("select hex(event_id) from processed_events order by 1"))
                .isEqualTo(rows("select hex(id) from shop.outbox order by 1"));
        assertThat(operator.failures()).isEmpty();
    }

    private void startServers(MySqlVersion version) throws IOException, SQLException {
        Prerequisites.require(version.isAvailable(), version.missing());
        stack = LocalStack.in(Folder.emptied(checkout.target().resolve("tests/" + version)))
                .mysql(version)
                .kafka(kafka -> kafka.set("transaction.abort.timed.out.transaction.cleanup.interval.ms", 1000))
                .connect(worker -> {
                    Pipeline.equip(worker, checkout, mail);
                    worker.plugin("debezium-mysql").set("scheduled.rebalance.max.delay.ms", 0);
                })
                .start();
        shop = new MySqlShop(create("shop"));
        business = create("business");
        MySqlSampleUser.create(checkout, business);
        business.run("create table invoices_naive like invoices");
    }

    private Database create(String name) throws IOException, SQLException {
        Database database = stack.mysql().database(name);
        database.run(sql(name));
        return database;
    }

    private String sql(String name) throws IOException {
        return Files.readString(checkout.configs().resolve("mysql/" + name + ".sql"));
    }

    private void registerSinks() {
        for (String sink : SINKS) {
            stack.kafka().createTopic(sink.replace("sink-", "dead-letters."), 1, Map.of("retention.ms", "-1"));
        }
        Map<String, String> control = checkout.config(CONTROL);
        control.replaceAll((option, value) -> value.replace("POSTGRES", "MYSQL").replace("postgresql", "mysql"));
        rest().put(CONTROL, control);
        registerBehindProxy(BUSINESS, "connection.url");
        registerBehindProxy(EMAILS, "delivery.connection.url");
        operator.awaitRunning();
    }

    /** Changes only the sample's URL: the proxy can't read TLS. */
    private void registerBehindProxy(String sink, String urlOption) {
        LostCommitProxy proxy = new LostCommitProxy(stack.mysql().port(), () -> losingNextAnswer.remove(sink));
        proxies.put(sink, proxy);
        Map<String, String> config = MySqlSampleUser.config(checkout, sink);
        String url = config.get(urlOption).replace("${env:MYSQL_PORT}", Integer.toString(proxy.port()));
        config.put(urlOption, url + "?sslMode=DISABLED&allowPublicKeyRetrieval=true");
        rest().put(sink, config);
    }

    private void loseCommitAnswers() throws SQLException {
        for (int round = 1; round <= 3; round++) {
            losingNextAnswer.addAll(proxies.keySet());
            shop.sell(ORDERS);
            assertEachEffectOnce();
            assertThat(proxies.values()).extracting(LostCommitProxy::lost).containsOnly(round);
        }
    }

    /** A lock on the stock holds the sink when it has written claims and invoices. */
    private void killBetweenClaimAndCommit(ManagedServer server) throws SQLException {
        try (Connection connection = business.connection();
                Statement lock = connection.createStatement()) {
            lock.execute("begin; select * from inventory for update");
            shop.sell(ORDERS);
            await(
                    "a sink that waits for the stock",
                    () ->
                            !rows("select 1 from information_schema.processlist where id <> connection_id() and info like '%into inventory%'")
                                    .isEmpty());
            server.kill();
        }
        server.start();
        shop.sell(ORDERS);
        assertEachEffectOnce();
    }

    private void killWorkerWhileMailsAreUnanswered() throws SQLException {
        mail.begin(MailTrouble.ANSWERS_LOST);
        shop.sell(ORDERS);
        assertThat(mail.awaitTrouble(LIMIT.duration())).isTrue();
        stack.connect().kill();
        mail.endTrouble();
        stack.connect().start();
        shop.sell(ORDERS);
        assertEachEffectOnce();
    }

    private void replay() throws SQLException {
        operator.awaitRunning();
        // The replay would repeat a request whose response isn't recorded yet, and not count it as a duplicate.
        String sent = "select 1 from deliveries where status = 'sent' and event_id <> ''";
        await("the delivery table to record each response", () -> rows(sent).size() >= shop.mails.size());
        SINKS.forEach(rest()::stop);
        SINKS.forEach(rest()::resetOffsets);
        SINKS.forEach(rest()::requestResume);
        await("the claims to know each event", () -> duplicates(BUSINESS) >= shop.ledger.size());
        await("the delivery table to know each mail", () -> duplicates(EMAILS) >= shop.mails.size());
        shop.sell(ORDERS);
        assertEachEffectOnce();
    }

    private void assertEachEffectOnce() {
        await(
                "the ledger",
                () -> rows("select distinct order_id, entry from ledger").size() >= shop.ledger.size());
        assertThat(rows("select order_id, customer, amount_cents from invoices"))
                .containsExactlyInAnyOrderElementsOf(shop.invoices);
        assertThat(rows("select order_id, entry, amount_cents from ledger"))
                .containsExactlyInAnyOrderElementsOf(shop.ledger);
        assertThat(rows("select sku, reserved, movements from inventory"))
                .containsExactlyInAnyOrderElementsOf(shop.inventory());
        await("the mails", () -> Set.copyOf(mail.accepted()).size() >= shop.mails.size());
        assertThat(mail.accepted())
                .allMatch(each -> each.html().contains("<td>SKU-"))
                .map(each -> each.to() + " " + each.text())
                .containsExactlyInAnyOrderElementsOf(shop.mails);
    }

    private void await(String what, BooleanSupplier condition) {
        LIMIT.await(
                () -> {
                    operator.requireNoFailure();
                    return condition.getAsBoolean();
                },
                () -> "waiting for " + what + "; the logs are in " + stack.logs());
    }

    private long duplicates(String sink) {
        try {
            return stack.connect()
                    .metrics()
                    .sum("kafka.connect:type=plugins,connector=" + sink + ",outcome=duplicate,*", "records-total");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> rows(String query) {
        try {
            return business.rows(query);
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }

    private ConnectRest rest() {
        return stack.connect().rest();
    }
}
