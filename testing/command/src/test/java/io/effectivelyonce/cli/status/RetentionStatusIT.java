package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.AbstractOffsetsIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import java.io.BufferedReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** What {@code status} says of the things that Kafka forgets or holds back. */
class RetentionStatusIT extends AbstractOffsetsIT {
    @Test
    void reportsUnreadRecordsAroundRemoval() throws Exception {
        logInToKafka();
        jdbcSink();
        pay(1, 2);
        deploy();
        awaitStatus("idle");
        connect().stop(name);
        sendAged(Duration.ofDays(6).plusMinutes(30), 3);
        pay(4, 5);
        run("status NAME --verbose")
                .exits(1)
                .prints("may remove the unread record " + name + ":0:2 in 23 h", "offsets.retention");
        run("status NAME --prometheus").prints(attention("expires"), "effectively_once_retention_left_seconds{");

        removeBefore(name, 5);
        String lost = "Kafka removed " + name + ":0:2 to 4 before";
        run("status NAME").exits(1).prints(lost, "or the sink's offset is from another", "another-cluster.md");

        pay(6);
        connect().resume(name);
        awaitOffset(6);
        assertThat(amounts()).containsExactly("1", "2", "6");
        assertThat(run("status NAME --json").exits(1).prints(lost).json().findValuesAsText("state"))
                .containsExactly("lost");
        run("status NAME --prometheus").prints(attention("lost"));

        restartAndPay(7);
        run("acknowledge NAME").exits(0).prints("Nothing was changed");
        run("status NAME").exits(1).prints(lost, "effectively-once acknowledge " + name);

        run("acknowledge NAME --by ann --note republished --execute").exits(0);
        run("status NAME").exits(0).prints("idle").hides("lost");
        run("acknowledge NAME --execute").exits(1);
        assertThat(run("decisions NAME --json")
                        .prints(name + ":0:2 to 4", "republished")
                        .json()
                        .findValuesAsText("decision"))
                .containsExactly("lost", "acknowledged");
    }

    @Test
    void aLossThatOnlyTheTaskHasNotedOutlastsAReplay() throws Exception {
        jdbcSink();
        pay(1, 2, 3, 4);
        commit(1);
        removeBefore(name, 3);
        deploy();
        awaitOffset(4);

        run("replay NAME --from 30d --execute").exits(0).prints("the replay begins later than --from");
        await().atMost(LIMIT).until(() -> committed() == 4 && !note().contains("lost"));

        run("status NAME").exits(1).prints("Kafka removed " + name + ":0:1 to 2 before");
    }

    @Test
    void reportsNoLossForAppliedRecords() throws Exception {
        jdbcSink();
        pay(1, 2, 3, 4);
        deploy();
        awaitOffset(4);
        connect().stop(name);
        removeBefore(name, 3);
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> commit(0));
        run("status NAME").hides("Kafka removed");

        connect().resume(name);
        awaitOffset(4);

        assertThat(note()).doesNotContain("lost");
        run("status NAME").exits(0).hides("lost");
    }

    @Test
    void aSingleRemovedRecordIsALossWhereNobodyUsesTransactions() throws Exception {
        jdbcSink();
        pay(1, 2);
        commit(1);
        removeBefore(name, 2);

        run("status " + configFile()).exits(1).prints("Kafka removed " + name + ":0:1 before");
    }

    @Test
    void removedMarkersAndAbortedRecordsAreNoLoss() throws Exception {
        jdbcSink();
        deploy();
        try (KafkaProducer<String, String> producer = transactional()) {
            begin(producer, 1);
            producer.commitTransaction();
            awaitOffset(1);
            begin(producer, 2);
            producer.abortTransaction();
            await().atMost(LIMIT).until(() -> note().contains("passed=4"));
            removeBefore(name, 4);
            run("status NAME").exits(0).prints("idle").hides("lost");

            begin(producer, 3);
            producer.commitTransaction();
            awaitOffset(5);
            assertThat(note()).doesNotContain("lost");

            connect().stop(name);
            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> commit(5));
            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> removeBefore(name, 6));
            run("status NAME").prints("stopped").hides("lost");
        }
    }

    @Test
    void recordsBehindATransactionThatDoesNotEndAreStuck() throws Exception {
        logInToKafka();
        jdbcSink();
        String status = "status " + configFile();
        try (KafkaProducer<String, String> producer = transactional()) {
            begin(producer, 1);
            pay(2, 3);
            run("trace " + configFile() + " --key k2").prints("An open transaction in " + name);
            run(status + " --verbose")
                    .prints("3 offsets from " + name + ":0:0 on wait", "producer " + name)
                    .hides("idle");

            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> run(status).exits(1).prints("stuck", "find-hanging --topic " + name));
            run(status + " --prometheus")
                    .prints(attention("transaction"), "effectively_once_lag{connector=\"" + name + "\"} 3");
            producer.abortTransaction();
        }
    }

    @Test
    void aStoppedSinkWhoseGroupHasExpiredIsNotSimplyToBeResumed() throws Exception {
        jdbcSink();
        pay(1, 2);
        deploy();
        awaitStatus("idle");
        connect().stop(name);
        run("status NAME").prints("/resume");

        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() ->
                        stack.admin.deleteConsumerGroups(List.of(group())).all().get());

        run("status NAME")
                .exits(1)
                .prints("will read 2 of the 2", "--from beginning")
                .hides("/resume");
        set("consumer.override.auto.offset.reset=latest");
        run("status " + configFile()).exits(0).prints("idle");
    }

    @Test
    void openDeadLettersAreCountedAndAQueueThatLosesThemIsReported() throws Exception {
        jdbcSink();
        useQueue();
        String queue = "dead." + name;
        stack.servers.kafka().createTopic(queue, 1);
        pay(1);
        deploy();
        awaitStatus("idle");
        run("status NAME")
                .exits(1)
                .prints("loses a dead letter when its event is 7 d old", "--add-config retention.ms=-1");
        setRetention(queue, Duration.ofDays(30).toMillis());
        awaitCommand().untilAsserted(() -> run("status NAME --verbose").exits(0).prints("its event is 30 d old"));

        pay(100);
        awaitOffset(2);
        assertThat(run("status NAME --json")
                        .exits(1)
                        .json()
                        .at("/connectors/0/open-dead-letters")
                        .asInt())
                .isEqualTo(1);
        run("status NAME --prometheus").prints(attention("queue"));

        setRetention(queue, -1);
        awaitCommand()
                .untilAsserted(() -> run("status NAME")
                        .exits(1)
                        .prints("open dead letters: 1")
                        .hides("queue:"));

        removeBefore(queue, 1);
        run("status NAME").exits(1).prints("Kafka has removed 1 of the dead letters", "whose records are then lost");
        run("dead-letters list NAME").exits(1).prints("Kafka has removed 1 of the dead letters");
    }

    private void setRetention(String topic, long millis) throws Exception {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry("retention.ms", Long.toString(millis)), AlterConfigOp.OpType.SET);
        stack.admin
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all()
                .get();
    }

    @Test
    void failsIfSinkMayNotWriteItsQueue() throws Exception {
        logInToKafka();
        jdbcSink();
        useQueue();
        deploy();
        awaitCommand().untilAsserted(() -> run("status NAME --verbose").exits(0).hides("queue:"));

        AclBinding denial = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "dead." + name, PatternType.LITERAL),
                new AccessControlEntry("User:" + SecuredStack.USER, "*", AclOperation.WRITE, AclPermissionType.DENY));
        AclBinding rest = new AclBinding(
                denial.pattern(), new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW));
        stack.admin.createAcls(List.of(denial, rest)).all().get();

        awaitCommand()
                .untilAsserted(() -> run("status NAME")
                        .exits(1)
                        .prints("Connect drops bad records", "denies Write on topic dead." + name));
    }

    @Test
    void acceptsRecreatedQueueAfterRejections() throws Exception {
        jdbcSink();
        useQueue();
        pay(100);
        deploy();
        awaitStatus("none applied");
        run("dead-letters dismiss NAME --all --execute").exits(0);

        NewTopic queue = new NewTopic("dead." + name, 1, (short) 1).configs(Map.of("retention.ms", "-1"));
        stack.admin.deleteTopics(List.of(queue.name())).all().get();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(
                        () -> stack.admin.createTopics(List.of(queue)).all().get());
        awaitCommand().untilAsserted(() -> run("status NAME").exits(0));
    }

    @Test
    void aBacklogHasARateAndAnEndAndWatchAsksAgain() throws Exception {
        jdbcSink();
        sql("""
                create function NAME_slowly() returns trigger language plpgsql as
                $$ begin perform pg_sleep(0.02); return new; end $$;
                create trigger slowly before insert on NAME for each row execute function NAME_slowly()""");
        set("batch.size=5");
        // The trigger makes this backlog last for more than six minutes on any machine.
        for (int i = 0; i < 20_000; i++) {
            stack.producer
                    .send(new ProducerRecord<>(name, "k", "{\"amount\":1}"))
                    .isDone();
        }
        stack.producer.flush();
        deploy();
        awaitStatus("moving", "records per second; the current backlog will be done in about");

        Process watch = stack.unpacked("status --watch --json " + name).start();
        try (BufferedReader lines = watch.inputReader()) {
            JsonNode first = new Run(0, lines.readLine(), "").json().at("/connectors/0");
            JsonNode second = await().atMost(LIMIT)
                    .until(
                            () -> new Run(0, lines.readLine(), "").json().at("/connectors/0"),
                            later -> later.path("lag").asLong()
                                            < first.path("lag").asLong()
                                    && later.has("backlog-seconds"));
            // the trigger allows no more than 50 records a second
            assertThat(second.path("backlog-seconds").asLong())
                    .isGreaterThanOrEqualTo(second.path("lag").asLong() / 55);
        } finally {
            watch.destroyForcibly();
        }
    }

    private void restartAndPay(int amount) throws Exception {
        connect().stop(name);
        pay(amount);
        connect().resume(name);
        await().atMost(LIMIT).until(() -> committed() == amount && !note().contains("lost"));
    }

    private String attention(String kind) {
        return "effectively_once_needs_attention{connector=\"" + name + "\",kind=\"" + kind + "\"} 1";
    }

    private void sendAged(Duration age, int amount) throws Exception {
        long time = Instant.now().minus(age).toEpochMilli();
        stack.producer
                .send(new ProducerRecord<>(name, 0, time, "k", "{\"amount\":" + amount + "}"))
                .get();
    }

    private KafkaProducer<String, String> transactional() {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        stack.servers.kafka().bootstrapServers(),
                        "transactional.id",
                        name,
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private void begin(KafkaProducer<String, String> producer, int amount) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(name, "k", "{\"amount\":" + amount + "}"))
                .get();
    }
}
