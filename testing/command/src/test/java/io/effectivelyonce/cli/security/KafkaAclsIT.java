package io.effectivelyonce.cli.security;

import static io.effectivelyonce.cli.AbstractCommandIT.LIMIT;
import static io.effectivelyonce.cli.security.LockedDownPipeline.HTTP;
import static io.effectivelyonce.cli.security.LockedDownPipeline.JDBC;
import static io.effectivelyonce.cli.security.LockedDownPipeline.LOOKS;
import static io.effectivelyonce.cli.security.LockedDownPipeline.REPAIRS;
import static io.effectivelyonce.cli.security.LockedDownPipeline.SEARCH;
import static io.effectivelyonce.cli.security.LockedDownPipeline.SOURCE;
import static io.effectivelyonce.cli.security.LockedDownPipeline.STRANGER;
import static io.effectivelyonce.cli.security.LockedDownPipeline.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the plugins and the CLI with the grants of the manual. The tests share one pipeline; repairs come last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaAclsIT {

    private static SecuredStack stack;
    private static LockedDownPipeline pipeline;

    @RegisterExtension
    static final BeforeAllCallback SHARED = context -> stack = SecuredStack.sharedBy(context);

    @BeforeAll
    static void publishEvents() throws Exception {
        pipeline = new LockedDownPipeline(stack);
        stack.database.run("""
                insert into acl_outbox (aggregateid, payload)
                select 'k' || n, jsonb_build_object('amount', n) from unnest(array[100, 200, 1]) n;
                create role ann login password 'her-own'""");
        for (String name : List.of(SOURCE, JDBC, SEARCH, HTTP)) {
            rest().put(name, pipeline.config(name));
        }
        rest().awaitRunning(SOURCE, LIMIT);
        List.of(JDBC, SEARCH, HTTP).forEach(KafkaAclsIT::awaitCaughtUp);
        stack.database.run("grant select on acl_outbox, acl_claims, acl_offsets, acl_deliveries to ann");
    }

    @AfterAll
    static void stopWorker() {
        if (pipeline != null) {
            pipeline.close();
        }
    }

    @Test
    @Order(1)
    void verifiesWithLoginsOfConnectors() throws Exception {
        assertThat(payments()).containsExactly("1");
        assertThat(pipeline.service.received).hasSize(3);
        pipeline.onWorker("verify")
                .exits(0)
                .prints("3 published", "12 correct, 0 wrong")
                .hides("warning");
        pipeline.onWorker("status " + JDBC)
                .exits(1)
                .prints("open dead letters: 2")
                .hides("warning");
    }

    @Test
    @Order(1)
    void showsStatusWithoutFilesOfWorker() {
        Run status = pipeline.run("status --json --verbose" + pipeline.as(LOOKS))
                .exits(1)
                .hides("warning");
        assertThat(status.json().findValuesAsText("state")).containsExactly("idle", "idle", "idle", "running");
        status.prints("neither redriven nor dismissed: 2", "its database, without", "its requests in doubt, without");
        assertThat(status.err()).contains("did not check the isolation level of " + JDBC);
    }

    @Test
    @Order(1)
    void looksWithOwnDatabaseLogin() {
        String connectors = String.join(" ", withOwnLogin(SOURCE), withOwnLogin(JDBC), withOwnLogin(HTTP), SEARCH);
        String ann = pipeline.as(LOOKS);
        pipeline.withoutSecrets("verify " + connectors + ann)
                .exits(0)
                .prints("12 correct, 0 wrong")
                .hides("warning");
        pipeline.withoutSecrets("trace --key k100 " + connectors + ann)
                .exits(0)
                .prints("published", "rejected", "applied")
                .hides("cannot-know");
        pipeline.withoutSecrets("preview " + SEARCH + ann).exits(0).prints("k1");
    }

    @Test
    @Order(1)
    void doubtsPatternWithHiddenTopics() {
        Map<String, String> wider = pipeline.config(HTTP);
        wider.remove("topics");
        wider.put("topics.regex", TOPIC + "|acl.status");
        String preview =
                "preview " + stack.file(new ObjectMapper().valueToTree(wider).toString());

        pipeline.onWorker(preview + pipeline.as(LOOKS)).prints("topics.regex: this edit can't be checked");
        // The sink itself may not read the second topic.
        pipeline.onWorker(preview).exits(0).hides("changed:");
    }

    @Test
    @Order(1)
    void namesRefusedTopic() {
        pipeline.run("status " + JDBC + pipeline.as(STRANGER))
                .exits(3)
                .prints("denies Read on topic " + TOPIC, "--command-config");
    }

    @Test
    @Order(2)
    void repairsOnlyWithGrantsForRepairs() throws Exception {
        String decisions = LockedDownPipeline.queue(JDBC) + ".resolved";
        String redrive = "dead-letters redrive " + JDBC + " --all --out-of-order --execute";
        stack.database.run("alter table acl_payments drop constraint small");

        pipeline.onWorker(redrive + pipeline.as(LOOKS)).exits(3).prints("denies Create on topic " + decisions);
        pipeline.onWorker("dead-letters dismiss " + JDBC + " --record " + TOPIC + ":0:0 --execute")
                .exits(0);
        pipeline.unpackedOnWorker(redrive + pipeline.as(LOOKS)).exits(3).prints("denies Write on topic " + decisions);
        assertThat(payments()).containsExactly("1");

        pipeline.unpackedOnWorker(redrive + pipeline.as(REPAIRS)).exits(0).hides("warning");
        pipeline.run("status" + pipeline.as(LOOKS)).exits(0);
        pipeline.onWorker(replay(JDBC)).exits(0).prints("Resumed").hides("warning", "decision is not stored");
        awaitCaughtUp(JDBC);
        assertThat(payments()).containsExactly("1", "200");
    }

    @Test
    @Order(2)
    void resetsOffsetsWithGrantsOfSink() {
        rest().stop(HTTP);
        rest().resetOffsets(HTTP);

        assertThat(rest().offsets(HTTP).path("offsets")).isEmpty();
        rest().resume(HTTP);
        awaitCaughtUp(HTTP);
    }

    @Test
    @Order(3)
    void restoresSinkAfterRefusal() throws Exception {
        // Without a queue, a sink needs its admin client only when its offsets are moved.
        Map<String, String> config = pipeline.config(SEARCH);
        config.keySet().removeIf(key -> key.startsWith("admin.") || key.startsWith("errors."));
        rest().put(SEARCH, config);
        rest().awaitRunning(SEARCH, LIMIT);
        pipeline.onWorker(replay(SEARCH))
                .exits(3)
                .prints("Nothing was changed", "admin.override.*", "group connect-" + SEARCH);
        rest().awaitRunning(SEARCH, LIMIT);

        // This principal may list the offsets, so Kafka refuses only their change, when the sink has been stopped.
        String login = config.get("consumer.override.sasl.jaas.config");
        config.put("admin.override.sasl.jaas.config", login.replace(SEARCH, LOOKS));
        rest().put(SEARCH, config);
        pipeline.onWorker(replay(SEARCH)).exits(3).prints(SEARCH + " was resumed");
        rest().awaitRunning(SEARCH, LIMIT);

        rest().pause(SEARCH);
        pipeline.onWorker(replay(SEARCH)).exits(3).prints(SEARCH + " is paused again");
        assertThat(rest().status(SEARCH).at("/connector/state").asText()).isEqualTo("PAUSED");

        String refusing = stack.file("{\"mappings\": {\"properties\": {\"amount\": {\"type\": \"boolean\"}}}}");
        pipeline.onWorker("move-index " + SEARCH + " --from acl --to acl-2 --execute --changes " + refusing)
                .exits(3)
                .prints("0 of 3 documents", SEARCH + " is paused again");

        // Before it skips the second record, the CLI writes the first, which a task must not write again.
        ProducerRecord<String, String> unread = new ProducerRecord<>(TOPIC, "k2", "{\"amount\": 2}");
        stack.producer.send(unread).get();
        String second = TOPIC + ":0:" + stack.producer.send(unread).get().offset();
        pipeline.unpackedOnWorker("skip " + SEARCH + " --execute --force --record " + second)
                .exits(3)
                .prints("admin.override.*", SEARCH + " stays stopped");
    }

    @Test
    @Order(4)
    void countsQuarantinedRows() throws Exception {
        stack.database.run("insert into acl_outbox (aggregatetype, aggregateid, payload) values ('a b', 'k', '{}')");

        String status = "status " + SOURCE;
        AbstractCommandIT.awaitCommand()
                .untilAsserted(() -> pipeline.onWorker(status).exits(1).prints("hours: 1;"));
        pipeline.run(status + pipeline.as(LOOKS)).exits(1).prints("hours: 1;");
        pipeline.run(status + pipeline.as(STRANGER)).exits(1).prints("Read on topic " + LockedDownPipeline.QUARANTINE);
    }

    @Test
    @Order(5)
    void namesTopicThatTaskMayNotWrite() throws Exception {
        stack.database.run("insert into acl_outbox (aggregatetype, aggregateid, payload) values ('other', 'k', '{}')");
        // Connect shows the failure only after it has waited for the task's producer, which always takes 30 seconds.
        await().atMost(LIMIT)
                .until(() -> !rest().status(SOURCE).findValues("trace").isEmpty());
        pipeline.run("status " + SOURCE + pipeline.as(LOOKS)).exits(1).prints("failed", "acl.other", "#kafka-acls");
    }

    private static String replay(String sink) {
        return "replay " + sink + " --from beginning --execute" + pipeline.as(REPAIRS);
    }

    /** Returns a file with the connector's options and a person's database login, as the manual makes it. */
    private static String withOwnLogin(String connector) {
        String prefix = connector.equals(HTTP) ? "delivery.connection." : "connection.";
        ObjectNode config = (ObjectNode) rest().config(connector);
        return stack.file(config.put(prefix + "user", "ann")
                .put(prefix + "password", "her-own")
                .toString());
    }

    private static void awaitCaughtUp(String sink) {
        rest().awaitRunning(sink, LIMIT);
        await().atMost(LIMIT)
                .until(() -> stack
                        .admin
                        .listConsumerGroupOffsets("connect-" + sink)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .values()
                        .stream()
                        .anyMatch(commit -> commit.offset() >= 3));
    }

    private static List<String> payments() throws SQLException {
        return stack.database.rows("select amount from acl_payments order by 1");
    }

    private static ConnectRest rest() {
        return pipeline.worker.rest();
    }
}
