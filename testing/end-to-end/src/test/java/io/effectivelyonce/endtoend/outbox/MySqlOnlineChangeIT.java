package io.effectivelyonce.endtoend.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.MySqlSampleUser;
import io.effectivelyonce.endtoend.support.EarlierEvents;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Debezium's samples for MySQL, with the samples' grants, while an outbox is replaced by an altered copy, as
 * pt-online-schema-change and gh-ost do it. Other tests alter a table in a way that Debezium can't follow, or fill it
 * before the connector exists.
 */
class MySqlOnlineChangeIT {
    private static final MySqlVersion VERSION = MySqlVersion.MYSQL_8_4;
    private static final String SKIP = "schema.history.internal.skip.unparseable.ddl";
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Checkout CHECKOUT = Checkout.find();
    private static LocalStack stack;

    private final List<String> payloads = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException, SQLException {
        Prerequisites.require(VERSION.isAvailable(), VERSION.missing());
        stack = LocalStack.in(Folder.emptied(CHECKOUT.target().resolve("tests/mysql-online-change")))
                .mysql(VERSION)
                .kafka()
                .connect(worker -> worker.samplesWithTransactions(CHECKOUT.configs())
                        .longTimeouts()
                        .plugin("debezium-mysql")
                        .plugin(CHECKOUT.bundle()))
                .start();
        for (String name : List.of("shop", "business")) {
            stack.mysql().database(name).run(Files.readString(CHECKOUT.configs().resolve("mysql/" + name + ".sql")));
        }
        // Debezium's user has no grant on this table.
        Database other = stack.mysql().database("other");
        other.run("create table notes (id int)", "alter table shop.outbox alter version set default 1");
        MySqlSampleUser.create(CHECKOUT, other);
        // A snapshot blocks writes while it reads definitions, so it must skip other databases. It would fail here.
        other.run("create table people (id int, name text)", "grant select (id) on people to connect");
    }

    @AfterAll
    static void stop() {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
    }

    @ParameterizedTest
    @CsvSource({"source-outbox, shop, outbox, version", "source-email-outbox, business, email_outbox, type"})
    void survivesRestartDuringChange(String source, String databaseName, String table, String beforePayload)
            throws SQLException {
        Database database = stack.mysql().database(databaseName);
        Map<String, String> config = MySqlSampleUser.config(CHECKOUT, source);
        config.put("transforms.outbox.route.topic.replacement", source);
        stack.kafka().createTopic(source, 1);
        stack.connect().rest().put(source, config);
        assertPublishesRow(source, database, table);

        database.run(
                "create table altered like " + table,
                "alter table altered add tenant varchar(9) not null default 'acme' after " + beforePayload,
                "alter table other.notes add " + table + " int",
                "insert into other.notes (id) values (1)");
        // This row moves the offset past those statements, so that only the schema history has them after the restart.
        assertPublishesRow(source, database, table);
        stack.connect().rest().stop(source);
        stack.connect().rest().resume(source);
        database.run("rename table %1$s to retired, altered to %1$s".formatted(table), "drop table retired");

        assertPublishesRow(source, database, table);
        stack.connect().rest().delete(source);
    }

    @Test
    void keepsOrderInSnapshot() throws SQLException {
        String source = "source-kiosk";
        Database kiosk = stack.mysql().database("kiosk");
        kiosk.run(CHECKOUT.text("mysql/shop.sql"));
        EarlierEvents.insert(kiosk, "outbox", "kiosk");
        Map<String, String> config = CHECKOUT.config("mysql/source-outbox");
        config.replaceAll((option, value) -> value.replace("shop", "kiosk"));
        stack.kafka().createTopic("outbox.event.kiosk", 4);

        stack.connect().rest().put(source, config);

        RawTopic topic = new RawTopic(stack.kafka().bootstrapServers(), "outbox.event.kiosk");
        assertThat(EarlierEvents.outOfOrder(topic.records(EarlierEvents.COUNT))).isEmpty();
        stack.connect().rest().delete(source);
    }

    /**
     * The user may take no lock, as on Amazon RDS, and the application inserts until the snapshot has begun to arrive.
     */
    @Test
    void losesNoRowInSnapshotWithoutLock() throws Exception {
        String source = "source-managed";
        Database managed = stack.mysql().database("managed");
        managed.run(
                CHECKOUT.text("mysql/shop.sql"),
                "create user unlocked identified by 'only-for-this-test'; grant select on managed.* to unlocked;"
                        + " grant show databases, replication slave, replication client on *.* to unlocked");
        Map<String, String> config = CHECKOUT.config("mysql/source-outbox");
        config.replaceAll((option, value) -> value.replace("shop", "managed"));
        config.putAll(Map.of("database.user", "unlocked", "database.password", "only-for-this-test"));
        config.put("transforms.outbox.route.topic.replacement", source);
        PageConfig.blocks("reference/mysql-rules.md#Debezium's snapshot", "properties")
                .get(0)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(option -> config.put(option[0], option[1]));
        stack.kafka().createTopic(source, 1);
        RawTopic topic = new RawTopic(stack.kafka().bootstrapServers(), source);
        String insert = "insert into outbox (aggregatetype, aggregateid, type, version, payload)"
                + " values ('order', %s, 'Paid', 1, '{}')";

        AtomicBoolean arrived = new AtomicBoolean();
        FutureTask<Void> application = new FutureTask<>(() -> {
            try (Connection connection = managed.connection();
                    Statement statement = connection.createStatement()) {
                while (!arrived.get()) {
                    statement.execute(insert.formatted("uuid()"));
                }
            }
            return null;
        });
        new Thread(application).start();
        try {
            stack.connect().rest().put(source, config);
            topic.records(1);
        } finally {
            arrived.set(true);
        }
        application.get();
        managed.run(insert.formatted("'last'"));

        Set<String> published =
                topic
                        .records(found -> !found.isEmpty()
                                && RawTopic.text(found.getLast().key()).equals("last"))
                        .stream()
                        .map(record -> RawTopic.text(record.key()))
                        .collect(Collectors.toSet());
        assertThat(managed.rows("select aggregateid from outbox"))
                .filteredOn(key -> !published.contains(key))
                .isEmpty();
        stack.connect().rest().delete(source);
    }

    @Test
    void skipsDdlAsAdvised() throws SQLException {
        String source = "source-store";
        Database store = stack.mysql().database("store");
        store.run("create table outbox like shop.outbox", "create table orders (total int, total_new bigint)");
        Map<String, String> config = CHECKOUT.config("mysql/source-outbox");
        config.replaceAll((option, value) -> value.replace("shop", "store"));
        config.put("name", source);
        config.put("transforms.outbox.route.topic.replacement", source);
        stack.kafka().createTopic(source, 1);
        stack.connect().rest().put(source, config);
        assertPublishesRow(source, store, "outbox");

        store.run(
                "alter table orders rename column total_new to total, drop total",
                "alter table orders modify total decimal(12,2)");
        insertRow(store, "outbox");
        await().atMost(LIMIT).until(() -> hasFailed(source));
        assertThat(CommandRun.on(stack.connect(), "status " + source).output()).contains(SKIP + "=true");
        assertThat(stack.connect().rest().status(source).at("/tasks/0/trace").asText())
                .containsPattern("ParsingException.*store.orders");

        config.put(SKIP, "true");
        stack.connect().rest().put(source, config);
        await().atMost(LIMIT).until(() -> !hasFailed(source));
        assertPublishesRow(source, store, "outbox");
        stack.connect().rest().stop(source);
        stack.connect().rest().resume(source);
        assertPublishesRow(source, store, "outbox");
        stack.connect().rest().delete(source);
    }

    /** Only {@code verify} shows that Debezium waits for Kafka, because {@code status} can't tell on MySQL. */
    @Test
    void reportsMissingTopicAndPartition() throws Exception {
        String source = "source-depot";
        Database depot = stack.mysql().database("depot");
        depot.run("create table outbox like shop.outbox", "alter table outbox add part int default 1");
        Map<String, String> config = CHECKOUT.config("mysql/source-outbox");
        config.replaceAll((option, value) -> value.replace("shop", "depot"));
        config.put("transforms.outbox.route.topic.replacement", source);
        config.put("transforms.outbox.table.fields.additional.placement", "part:partition");
        config.keySet().removeIf(option -> option.startsWith("topic.creation."));
        stack.kafka().createTopic("__debezium-heartbeat.depot", 1);
        insertRow(depot, "outbox");
        stack.connect().rest().put(source, config);
        stack.connect().rest().awaitRunning(source, LIMIT);
        assertVerifyFails(source);

        stack.kafka().createTopic(source, 1);
        assertVerifyFails(source);

        try (Admin admin = stack.kafka().admin()) {
            admin.createPartitions(Map.of(source, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(CommandRun.on(stack.connect(), "verify " + source)
                                .output())
                        .contains("1 published"));
        stack.connect().rest().delete(source);
    }

    private static void assertVerifyFails(String source) {
        CommandRun verify = CommandRun.on(stack.connect(), "verify " + source);
        assertThat(verify.exitCode()).as(verify.output()).isOne();
        assertThat(verify.output()).contains("it is not in " + source, "missing topic or partition");
    }

    private void insertRow(Database database, String table) throws SQLException {
        String payload = "{\"number\": " + payloads.size() + "}";
        payloads.add(payload);
        database.run("""
                insert into %s (id, aggregatetype, aggregateid, type, payload)
                values (uuid_to_bin(uuid()), 'order', uuid(), 'Paid', '%s')""".formatted(table, payload));
    }

    private void assertPublishesRow(String source, Database database, String table) throws SQLException {
        insertRow(database, table);
        RawTopic topic = new RawTopic(stack.kafka().bootstrapServers(), source);
        assertThat(topic.records(found -> found.size() >= payloads.size() || hasFailed(source)))
                .map(record -> RawTopic.text(record.value()))
                .as(() -> stack.connect().rest().status(source).toString())
                .isEqualTo(payloads);
    }

    private static boolean hasFailed(String source) {
        return stack.connect()
                .rest()
                .status(source)
                .at("/tasks/0/state")
                .asText()
                .equals("FAILED");
    }
}
