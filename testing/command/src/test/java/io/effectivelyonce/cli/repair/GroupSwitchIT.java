package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.AbstractOffsetsIT;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.Service;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code replay --from-group} and {@code --to-group}. The listener's group has the test's name. */
class GroupSwitchIT extends AbstractOffsetsIT {
    private static final String FROM = "replay NAME --from-group NAME --execute";
    private static final String TO = "replay NAME --to-group NAME --execute";

    @Test
    void switchesAllMatchingTopicsAndBack() throws Exception {
        String second = name + "-second";
        stack.servers.kafka().createTopic(second, 2);
        jdbcSink();
        config.remove("topics");
        set("topics.regex=NAME(-second)?");
        deployStopped();
        pay(1, 2);
        stack.producer
                .send(new ProducerRecord<>(second, 0, "k", "{\"amount\":3}"))
                .get();
        commitAsListener(name, 1);
        run(FROM).exits(1).prints("no valid offset for the records in [" + second + "-0]");
        commitAsListener(second, 1);

        JsonNode plan = run("replay NAME --from-group NAME --json")
                .exits(0)
                .prints("add --execute")
                .json();
        assertThat(plan.findValuesAsText("new")).containsExactly("1", "1", "0");
        assertThat(committed()).isNotPositive();
        run(FROM).exits(0).prints("Resumed");
        awaitOffset(2);
        run(FROM).exits(0).prints("Nothing is left");

        run("replay NAME --to-group NAME --json").exits(0).prints("add --execute");
        assertThat(state()).isEqualTo("RUNNING");
        run(TO).exits(0).prints("stays stopped");
        assertThat(listenersOffsets()).isEqualTo(Map.of(name + "-0", 2L, second + "-0", 1L, second + "-1", 0L));

        pay(4, 5);
        commitAsListener(name, 3);
        run(TO).exits(0).prints("Nothing is left");
        assertThat(listenersOffsets()).containsEntry(name + "-0", 3L);
        // Unless its table got the offset too, the sink would take the listener's record for a lost commit.
        run(FROM).exits(0);
        awaitOffset(4);
        assertThat(amounts()).containsExactly("2", "5");

        connect().stop(name);
        run(FROM).exits(1).prints("is ahead of group");
        JsonNode forced =
                run(FROM + " --force --json").exits(0).prints("only resume").json();
        assertThat(forced.findValuesAsText("new")).startsWith("4");
    }

    @Test
    void givesGroupNoOffsetThatKafkaHasRemoved() throws Exception {
        jdbcSink();
        pay(1);
        deploy();
        awaitOffset(1);
        connect().stop(name);
        pay(2, 3);
        removeBefore(name, 2);

        run(TO + " --force").exits(0);

        assertThat(listenersOffsets()).containsEntry(name + "-0", 2L);
    }

    @Test
    void appliesFilteredRecordsAfterCorrection() throws Exception {
        switchWithFilter("k3");
        connect().delete(name);
        set("statements.pay.when.in=k1,k2,k3");
        deployStopped();

        run(FROM).exits(1).prints("is ahead of group", "DELETE /connectors/" + name + "/offsets");
        connect().resetOffsets(name);
        run(FROM).exits(0);

        awaitOffset(3);
        assertThat(amounts()).containsExactly("2", "3");
        run(FROM).exits(0).prints("Nothing is left");
        run(TO).exits(0);
    }

    @Test
    void findsRecordsThatEarlierOptionsFiltered() throws Exception {
        switchWithFilter("wrong");
        set("statements.pay.when.in=k1,k2,k3");
        deploy();
        connect().stop(name);
        connect().resume(name);
        awaitStatus("idle");

        run(FROM).exits(1).prints("no trace of " + name + ":0:1", "DELETE");
        run(TO).exits(1).prints("no trace of " + name + ":0:1", "DELETE");

        assertThat(listenersOffsets()).containsEntry(name + "-0", 1L);
    }

    @Test
    void keepsGroupBeforeFilteredRecords() throws Exception {
        switchWithFilter("wrong");
        run(FROM).exits(0).prints("Nothing is left");

        run(TO).exits(1).prints("filters every record", "without this command").hides("Plan");
        assertThat(state()).isEqualTo("RUNNING");
        connect().stop(name);
        run(TO).exits(1).prints("filters every record");
        assertThat(listenersOffsets()).containsEntry(name + "-0", 1L);

        run(TO + " --force").exits(0);
        run(TO).exits(0).prints("Nothing is left");
    }

    @Test
    void usesNotesOfTasksWithoutTarget() throws Exception {
        switchWithFilter("wrong");
        awaitStatus("every record was filtered");
        connect().stop(name);
        set("connection.validate=false", "connection.user=nobody");
        deploy();
        awaitCommand().until(() -> connect().config(name).toString().contains("nobody"));

        run(TO).exits(1).prints("filters every record");
        run(TO + " --force").exits(0).prints("can't be checked");
    }

    @Test
    void returnsFromSinkOfRareEvents() throws Exception {
        switchWithFilter("k3");
        connect().stop(name);
        connect().resume(name);
        pay(4);
        awaitOffset(4);
        awaitStatus("every record was filtered");

        run(TO).exits(0);

        assertThat(listenersOffsets()).containsEntry(name + "-0", 4L);
    }

    @Test
    void leavesDeadLettersToOperator() throws Exception {
        jdbcSink();
        useQueue();
        deployStopped();
        pay(1, 700);
        commitAsListener(name, 1);
        run(FROM).exits(0);
        awaitOffset(2);

        run(FROM).exits(0).prints("Nothing is left");
        run(TO).exits(0).prints("won't finish this");
    }

    @Test
    void namesSwitchInStatusOfStoppedSink() throws Exception {
        jdbcSink();
        deployStopped();
        pay(1);
        connect().resetOffsets(name);

        run("status NAME").exits(1).prints("don't resume it", name + " --from-group", "--from beginning");
        commit(0);
        run("status NAME").exits(1).prints("during a cutover", name + " --from-group", "--to-group");
    }

    @Test
    void needsForceWithoutValidOffset() throws Exception {
        jdbcSink();
        deployStopped();
        pay(1);

        run(FROM).exits(1).prints("its name is wrong", "--force");
        commitAsListener(name, 7);
        run(FROM).exits(1).prints("no valid offset");
        run("replay NAME --from-group connect-NAME").exits(2);
        connect().resetOffsets(name);
        run(TO).exits(1).prints("if the sink has never run");
        assertThat(state()).isEqualTo("STOPPED");

        run(FROM + " --force").exits(0);
        awaitOffset(1);
        assertThat(amounts()).containsExactly("1");
    }

    @Test
    void refusesStartedSinkBehindGroup() throws Exception {
        jdbcSink();
        deploy();
        connect().awaitRunning(name, LIMIT);
        connect().pause(name);
        pay(1);
        commitAsListener(name, 1);

        run(FROM).exits(1).prints("/stop");
        connect().stop(name);
        run(FROM).exits(0);
        assertThat(committed()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void refusesMembersOfGroup(String protocol) throws Exception {
        stack.servers.kafka().createTopic(name + "-other", 1);
        jdbcSink();
        deployStopped();
        pay(1, 2);
        commitAsListener(name, 1);
        try (KafkaConsumer<String, String> replaced = listener(name, protocol)) {
            awaitPartitions(replaced);
            run(FROM + " --force").exits(1).prints("still reads", "consumer-" + name);
        }
        try (KafkaConsumer<String, String> staying = listener(name + "-other", protocol)) {
            awaitPartitions(staying);
            run(FROM).exits(0);
            awaitOffset(2);

            run(TO + " --force").exits(1).prints("Stop them all", "a new group").hides("Plan");
            run("replay NAME --to-group NAME-new --execute").exits(1).prints("check the group's name");
            assertThat(state()).isEqualTo("RUNNING");
            run("replay NAME --to-group NAME-new --execute --force").exits(0);
            assertThat(offsetsOf(name + "-new")).containsEntry(name + "-0", 2L);
        }
        run(TO).exits(0);
        try (KafkaConsumer<String, String> returned = listener(name, protocol)) {
            awaitPartitions(returned);
            run(TO).exits(0).prints("Nothing is left");
        }
        assertThat(listenersOffsets()).containsEntry(name + "-0", 2L);
    }

    @Test
    void refusesGroupThatRebalances() throws Exception {
        jdbcSink();
        deployStopped();
        try (KafkaConsumer<String, String> joining = listener(name, "classic");
                KafkaConsumer<String, String> busy = listener(name, "classic")) {
            awaitPartitions(busy);
            await().atMost(LIMIT).pollInSameThread().until(() -> {
                joining.poll(Duration.ofMillis(50));
                return groupState() == GroupState.PREPARING_REBALANCE;
            });

            run(FROM).exits(1).prints("is rebalancing");
        }
    }

    @Test
    void refusesStuckSinkAlsoAfterStop() throws Exception {
        try (Service service = new Service(500)) {
            httpSink(service);
            set("idempotency.key.header=Idempotency-Key");
            pay(1);
            deploy();
            awaitStatus("stuck");

            run(TO).exits(1).prints("stuck", "--force").hides("Plan");
            assertThat(state()).isEqualTo("RUNNING");
            connect().stop(name);
            run(TO).exits(1).prints("was waiting at " + name + ":0:0");
            assertThat(listenersOffsets()).isEmpty();

            run(TO + " --force").exits(0);
            assertThat(listenersOffsets()).containsEntry(name + "-0", 0L);
        }
    }

    @Test
    void refusesEffectBeyondLastCommit() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            pay(1, 2);
            deploy();
            awaitOffset(2);
            commitAsListener(name, 0);
            run("replay NAME --to-group NAME-new --execute --force").exits(0);
            // This is the offset that a stop leaves if the second request is still in flight.
            commit(1);

            run(TO).exits(1).prints("has handled " + name + ":0:1 without committing it");

            connect().resume(name);
            awaitStatus("idle");
            run(TO).exits(0);
            assertThat(listenersOffsets()).containsEntry(name + "-0", 2L);
        }
    }

    @Test
    void namesMissingGrants() throws Exception {
        String login = " --command-config " + stack.securedWorkerConfig(SecuredStack.PASSWORD);
        jdbcSink();
        deployStopped();
        pay(1);
        commitAsListener(name, 0);
        deny(AclOperation.READ, ResourceType.GROUP);
        run(FROM + login).exits(0);
        awaitOffset(1);

        run(TO + login).exits(3).prints("denies Read on group " + name, "--command-config", "was resumed");
        deny(AclOperation.READ, ResourceType.TOPIC);
        run(TO + login).exits(3).prints("denies Read on the topics [" + name);
        deny(AclOperation.DESCRIBE, ResourceType.GROUP);
        run(FROM + login).exits(3).prints("denies Describe on group " + name);
        run(TO + login).exits(3).prints("denies Describe on group " + name);
    }

    @Test
    @Tag("slow")
    void finishesAfterKillAtEachStep() throws Exception {
        jdbcSink();
        deployStopped();
        pay(1, 2);
        commitAsListener(name, 1);
        String path = " /connectors/" + name;
        try (StepKiller killer = new StepKiller(stack)) {
            assertThat(killer.finish(FROM.replace("NAME", name), steps -> {}))
                    .containsExactly("PATCH" + path + "/offsets", "PUT" + path + "/resume");
            awaitOffset(2);
            assertThat(killer.finish(TO.replace("NAME", name), steps -> {})).containsExactly("PUT" + path + "/stop");
        }

        assertThat(amounts()).containsExactly("2");
        assertThat(listenersOffsets()).containsEntry(name + "-0", 2L);
    }

    /** The listener has handled the record k1. The sink reads k2 and k3, and applies those with one of these keys. */
    private void switchWithFilter(String keys) throws Exception {
        jdbcSink();
        set("when.from=key", "statements.pay.when.in=" + keys);
        deployStopped();
        pay(1, 2, 3);
        commitAsListener(name, 1);
        run(FROM).exits(0);
        awaitOffset(3);
    }

    private void deployStopped() {
        deploy();
        connect().stop(name);
    }

    private String state() {
        return connect().status(name).at("/connector/state").asText();
    }

    private KafkaConsumer<String, String> listener(String topic, String protocol) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                stack.servers.kafka().bootstrapServers(),
                "group.id",
                name,
                "group.protocol",
                protocol,
                "enable.auto.commit",
                false);
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private void awaitPartitions(KafkaConsumer<String, String> consumer) {
        await().atMost(LIMIT).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(50));
            return !consumer.assignment().isEmpty() && groupState() == GroupState.STABLE;
        });
    }

    private GroupState groupState() throws Exception {
        return stack.admin
                .describeConsumerGroups(List.of(name))
                .all()
                .get()
                .get(name)
                .groupState();
    }

    private void commitAsListener(String topic, long offset) throws Exception {
        stack.admin
                .alterConsumerGroupOffsets(name, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private Map<String, Long> listenersOffsets() throws Exception {
        return offsetsOf(name);
    }

    private Map<String, Long> offsetsOf(String group) throws Exception {
        Map<String, Long> offsets = new HashMap<>();
        stack.admin
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, commit) -> offsets.put(partition.toString(), commit.offset()));
        return offsets;
    }

    private void deny(AclOperation operation, ResourceType type) throws Exception {
        AclBinding acl = new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + SecuredStack.USER, "*", operation, AclPermissionType.DENY));
        stack.admin.createAcls(List.of(acl)).all().get();
        await().atMost(LIMIT)
                .until(() ->
                        stack.admin.describeAcls(acl.toFilter()).values().get().contains(acl));
    }
}
