package io.effectivelyonce.endtoend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Mail;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.workload.OrderLine;
import io.effectivelyonce.endtoend.workload.Product;
import io.effectivelyonce.endtoend.workload.Shop;
import io.effectivelyonce.endtoend.workload.ShopAction;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.server.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Moves the sample pipeline by the runbook. Debezium reads the shop's outbox, and outbox-source polls the outbox of
 * e-mails. The tests are the stages of one history, because each move needs the traces that the earlier ones have left.
 * So the first two stages, which the build runs, also run before the slow ones in {@code bin/compatibility}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class AbstractPipelineMoveIT {
    private static final Map<String, String> TOPICS = Map.of(
            "sink-business",
            "outbox.event.order",
            "sink-products",
            "outbox.event.product",
            "sink-emails",
            "outbox.event.email");

    /** An event that an earlier sink has applied. It has no claim, so a snapshot would give it a second effect. */
    private static final String EVENT_BEFORE_TAKEOVER = """
            insert into outbox
            select '01000000-0000-7000-8000-000000000000', aggregatetype, 'o-0', type, version,
                payload || '{"orderId": "o-0"}'
            from deleted where aggregateid = 'o-1' and type = 'OrderPaid'""";

    private final TwoClusters clusters;
    private final Pipeline pipeline;
    /** The last move. Its new cluster runs the pipeline. */
    private ClusterMove move;

    private int orders;

    AbstractPipelineMoveIT(TwoClusters clusters) {
        this.clusters = clusters;
        this.pipeline = clusters.pipeline();
    }

    @BeforeAll
    void startPipeline() throws Exception {
        Checkout checkout = Checkout.find();
        move = clusters.move("source-outbox source-email-outbox", String.join(" ", TOPICS.keySet()), "outbox.event.*")
                .back();
        TOPICS.values().forEach(topic -> move.to().kafka().createTopic(topic, 2));
        pipeline.business().run(forEmails(Files.readString(checkout.configs().resolve("polling/outbox.sql"))));
        Map<String, String> polling = checkout.config("polling/source-outbox");
        polling.remove("transforms.outbox.table.field.event.version");
        polling.putAll(Map.of(
                "name",
                "source-email-outbox",
                "table.name",
                "email_outbox",
                "connection.url",
                pipeline.business().jdbcUrl()));
        pipeline.rest().put("source-email-outbox", polling);
        pipeline.register(List.of(
                Connector.SOURCE_OUTBOX, Connector.SINK_BUSINESS, Connector.SINK_PRODUCTS, Connector.SINK_EMAILS));
        placeOrders(40);
        assertEachEffectOnce();
    }

    @Test
    @Order(1)
    @Tag("compatibility")
    void movesAsPlanned() throws Exception {
        move = move.back();
        move.expire("outbox.event.order", 12);
        Path backup = clusters.postgres().dump(pipeline.business());
        move.startMirror();
        move.saveConfigs();
        move.newConnect().pause("mirror");
        placeOrders(4);
        assertEachEffectOnce(move.back());

        move.follow("A planned move", 0);
        // Only Debezium's slot has these events.
        placeOrders(4);
        pipeline.shop().run("create table deleted as table outbox", "delete from outbox");
        assertThat(move.partitionsBehind()).contains("outbox.event.order-");
        move.newConnect().resume("mirror");
        finishPlannedMove();

        clusters.postgres().restore(pipeline.business(), backup);
        placeOrders(4);
        assertEachEffectOnce();
    }

    /**
     * The new cluster still has its topics and its offsets from before the planned move, so the mirror's offsets are
     * higher.
     */
    @Test
    @Order(2)
    @Tag("compatibility")
    void failsOverWithDatabase() throws Exception {
        move = move.back();
        move.startMirror();
        move.saveConfigs();
        move.awaitMirror();
        move.newConnect().pause("mirror");
        // The standby knows these e-mails as published, but they are neither mirrored nor sent.
        move.oldConnect().stop("sink-emails");
        placeOrders(4);
        awaitCount("select count(published_at) from email_outbox");
        Path standby = clusters.postgres().dump(pipeline.business());
        // These orders are applied, but reach neither the mirror nor the standby.
        placeOrders(4);
        awaitCount("select count(*) from invoices");

        move.from().connect().kill();
        move.from().kafka().kill();
        clusters.postgres().restore(pipeline.business(), standby);
        placeOrders(4);
        // The page's check compares the topics with the outbox, so it needs the rows that the planned move has deleted.
        pipeline.shop().run("insert into outbox table deleted");
        pipeline.shop().run(EVENT_BEFORE_TAKEOVER);
        move.followFromColdStart("An unplanned failover", 1);
        for (String sql : PageConfig.blocks("runbook/failover.md#Remove outbox rows that a sink would repeat", "sql")) {
            pipeline.shop().run(sql);
        }
        pipeline.business().run(forEmails(ClusterMove.block("An unplanned failover", "sql", 0)));
        move.followFromColdStart("An unplanned failover", 2);

        placeOrders(4);
        assertEachEffectOnce();
        move.followFromColdStart("An unplanned failover", 3);
    }

    @Test
    @Order(3)
    @Tag("slow")
    void returnsAfterFailover() throws Exception {
        move = move.back();
        clusters.restartSecondWithoutConnectors();
        move.startMirror();
        move.saveConfigs();
        move.follow("A planned move", 0);
        placeOrders(4);

        finishPlannedMove();
    }

    @Test
    @Order(4)
    @Tag("slow")
    void movesDatabasesByDump() throws Exception {
        stopConnectorsAndDeleteSourceOffsets();
        replaceDatabaseServer();
        move.startConnectors();

        placeOrders(4);
        assertEachEffectOnce();
    }

    @Test
    @Order(5)
    @Tag("slow")
    void startsOnCopyFromAnotherEnvironment() throws Exception {
        stopConnectorsAndDeleteSourceOffsets();
        // The copy knows none of this environment's events, and has the offsets of other topics.
        pipeline.business().run("truncate processed_events", "update processed_offsets set next_offset = 1");
        pipeline.shop().run("truncate outbox");
        pipeline.business().run("truncate email_outbox");
        for (String sink : TOPICS.keySet()) {
            move.paste("reset_offsets " + sink + " && begin_at " + sink + " end");
        }
        move.startConnectors();

        placeOrders(4);
        assertEachEffectOnce();
    }

    /** These connectors log in as a superuser, which can't be locked out. */
    private void stopConnectorsAndDeleteSourceOffsets() throws Exception {
        assertThat(PageConfig.text("runbook/failover.md#Move by dump with stopped connectors"))
                .containsSubsequence("`stop_connector SINK`", "`reset_offsets SOURCE`");
        for (String sink : TOPICS.keySet()) {
            move.paste("stop_connector " + sink);
        }
        move.paste("reset_offsets $SOURCES");
    }

    private void finishPlannedMove() throws Exception {
        move.awaitMirror();
        move.follow("A planned move", 2);
        move.startConnectors();
        placeOrders(4);
        assertEachEffectOnce();
    }

    /** Restores dumps into an empty server at the same address. */
    private void replaceDatabaseServer() throws IOException, SQLException {
        PostgresServer server = clusters.postgres();
        Path shop = server.dump(pipeline.shop());
        Path business = server.dump(pipeline.business());
        server.stop();
        Folders.delete(server.data());
        server.start();
        server.restore(pipeline.shop(), shop);
        server.restore(pipeline.business(), business);
        clusters.renewPasswordOfSecondWorker();
    }

    private static String forEmails(String sql) {
        return sql.replace(" outbox ", " email_outbox ");
    }

    /** Each order also gives the product a new version, whose price is the number of orders. */
    private void placeOrders(int count) throws SQLException {
        try (Shop shop = new Shop(pipeline.shop().connection())) {
            for (int i = 0; i < count; i++) {
                orders++;
                shop.carryOut(new ShopAction.Change(new Product("lamp", orders, "Lamp", orders)));
                shop.carryOut(new ShopAction.Pay(new io.effectivelyonce.endtoend.workload.Order(
                        "o-" + orders, "ann", List.of(new OrderLine("lamp", 1, 1000)))));
            }
        }
    }

    private void assertEachEffectOnce() throws Exception {
        assertEachEffectOnce(move);
    }

    private void assertEachEffectOnce(ClusterMove last) throws Exception {
        awaitCount("select count(distinct order_id) from invoices");
        ClusterMove.eventually(() -> assertThat(mails().stream().distinct()).hasSize(orders));
        ClusterMove.eventually(() -> assertThat(pipeline.search()
                        .request("GET", "/products/_doc/lamp")
                        .at("/_source/priceCents")
                        .asInt())
                .isEqualTo(orders));
        TOPICS.forEach((sink, topic) -> last.newTopic(topic).awaitReadBy(sink));
        awaitCount("select count(*) from invoices");
        awaitCount("select movements from inventory");
        assertThat(mails()).hasSize(orders);
    }

    private List<String> mails() {
        return pipeline.mail().accepted().stream()
                .map(Mail::subject)
                .filter(subject -> subject.startsWith("Your order"))
                .toList();
    }

    private void awaitCount(String query) {
        ClusterMove.eventually(
                () -> assertThat(pipeline.business().rows(query)).as(query).containsExactly(Integer.toString(orders)));
    }
}
