package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.AbstractOffsetsIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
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

/** Follows the CLI's advice on running connectors. {@code UnsafeSettingsTest} has the cases of each rule. */
class AdviceIT extends AbstractOffsetsIT {
    private static final String TAKES = "would take events from ";
    private static final Pattern ALTER = Pattern.compile("--alter --topic (\\S+) --add-config (\\S+)");

    /** The file stands for a connector that the last release runs. */
    @Test
    void listsStepsBeforeUpgrade() throws Exception {
        jdbcSink();
        useQueue();
        set("statements.pay.when.in=Paid");
        pay(1);

        JsonNode found = run("preview --upgrade --json " + configFile())
                .exits(1)
                .json()
                .path("connectors")
                .path(name);

        assertThat(found.fieldNames()).toIterable().containsOnly("refused", "changed", "add", "remaining");
        assertThat(found.path("remaining")).singleElement().asString().contains(name + ":0:0", "type");
        config.remove("statements.pay.when.in");
        run("preview --upgrade " + configFile()).exits(0).prints(name + ": ready");
    }

    @Test
    void needsNoStepBeforeUpgradeForDeadLetter() throws Exception {
        jdbcSink();
        useQueue();
        send("ann", "{}");
        run("preview --upgrade " + configFile()).exits(1).prints("can't process the record " + name + ":0:0");

        deploy();
        awaitOffset(1);

        run("preview --upgrade NAME").hides("can't process the record");
    }

    @Test
    void needsNoStepBeforeUpgradeForSkippedRecord() throws Exception {
        jdbcSink();
        send("ann", "{}");
        deploy();
        awaitFailure();
        run("skip NAME --execute --record NAME:0:0").exits(0);

        run("preview --upgrade NAME").exits(0).prints(name + ": ready");
    }

    @Test
    void keepsClaimsAndSkipsAbortedRecord() throws Exception {
        jdbcSink();
        useQueue();
        set("connection.password=" + stack.servers.postgres().password());
        pay(1);
        deploy();
        awaitOffset(1);
        assertThat(run("status NAME").exits(0).hides("advice:").out()).containsOnlyOnce("There is advice");
        run("status NAME --prometheus").exits(0).hides("advice");
        assertThat(run("status NAME --json").json().at("/connectors/0/advice").asText())
                .contains("use a reference");
        run("preview " + configFile()).exits(0).prints("use a reference");
        run("status NAME --verbose").exits(0).prints("use a reference");

        set("connection.password=" + stack.secret("database"));
        deploy();
        readAgain();
        abortPayment();
        pay(2, 700);

        awaitStatus("idle", "open dead letters: 1");
        assertThat(amounts()).containsExactly("1", "2");
        run("status NAME").hides("advice");
        run("preview " + configFile()).exits(0).hides("advice");
    }

    @Test
    void repeatsNoRequest() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            useQueue();
            pay(1);
            deploy();
            awaitOffset(1);

            followAdvice("retry.timeout");
            readAgain();
            pay(2);

            awaitOffset(2);
            assertThat(service.received).containsExactly("{\"amount\":1}", "{\"amount\":2}");
            run("status NAME --verbose").hides("advice");
        }
    }

    @Test
    void protectsRequests() throws Exception {
        try (Service service = new Service(200)) {
            set("connector.class=IdempotentHttpSinkConnector", "http.api.url=" + service.url());
            pay(1);
            run("preview " + configFile()).exits(3).prints("Set delivery.table=deliveries", "repeated-requests");
            set("accept.risks=repeated-requests", "behavior.on.too.old=fail");
            deploy();
            awaitOffset(1);

            config.remove("accept.risks");
            useDatabase("delivery.connection.");
            set("event.id.from=topic,partition,offset", "delivery.table=deliveries", "delivery.consumer=NAME");
            // The sink starts mid-topic, and the shared delivery table may still be missing.
            set("behavior.on.unknown=fail", "delivery.table.create=true");
            connect().stop(name);
            deploy();
            connect().resume(name);
            pay(2);
            awaitOffset(2);
            connect().stop(name);
            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> commit(1));
            connect().resume(name);
            pay(3);

            awaitOffset(3);
            assertThat(service.received).containsExactly("{\"amount\":1}", "{\"amount\":2}", "{\"amount\":3}");
        }
    }

    @Test
    void correctsTopicAndQueue() throws Exception {
        String queue = "dead." + name;
        stack.servers
                .kafka()
                .createTopic(queue, 1, Map.of("message.timestamp.type", "LogAppendTime", "retention.ms", "-1"));
        configureTopic(name, "cleanup.policy=compact,unclean.leader.election.enable=true,max.message.bytes=2000000");
        jdbcSink();
        useQueue();
        set("event.time.from=timestamp", "dedupe.retention.ms=86400000", "dedupe.table.name=claims_NAME");
        pay(1);
        deploy();
        awaitOffset(1);
        String[] findings = {
            "compaction",
            "unclean",
            "purges their IDs",
            "replaces the timestamps",
            queue + " rejects",
            "the DLQ producer"
        };
        awaitStatus(findings);
        String advice = run("preview NAME").exits(0).prints(findings).out();
        run("status NAME").exits(1).prints("unsafe: compaction", "unclean").hides("purges their IDs");
        set("accept.risks=compacted-topics");
        run("status " + configFile()).exits(1).prints("unsafe: an unclean").hides("compaction");
        set("accept.risks=compacted-topics,unclean-leader-election");
        deploy();
        awaitCommand().untilAsserted(() -> run("status NAME").exits(0).hides(findings));
        config.remove("accept.risks");

        for (MatchResult command : ALTER.matcher(advice).results().toList()) {
            configureTopic(command.group(1), command.group(2));
        }
        config.putAll(Run.advisedOptions(advice.substring(advice.indexOf("advice:"))));
        connect().stop(name);
        deploy();
        connect().resume(name);
        sendUnreadable(1_500_000);
        pay(2);

        awaitOffset(3);
        assertThat(amounts()).containsExactly("1", "2");
        run("status NAME --verbose").prints("open dead letters: 1").hides(findings);
        run("preview NAME").exits(0).hides("advice:");
    }

    @Test
    void acceptsCompactedStates() throws Exception {
        String other = name + ".other";
        stack.servers.kafka().createTopic(other, 1, Map.of("cleanup.policy", "compact,delete"));
        configureTopic(name, "cleanup.policy=compact");
        jdbcSink();
        useQueue();
        set("topics=NAME,NAME.absent," + other);
        awaitCommand()
                .untilAsserted(() -> preview()
                        .prints("from 2 topics", name + " --add-config cleanup.policy=delete,retention.ms=-1")
                        .prints(other + " --add-config cleanup.policy=delete,retention.bytes=-1")
                        .hides("not checked"));

        preview("statements.pay.sql=update NAME set amount = :amount", "statements.pay.rows=any")
                .hides("compaction");
    }

    @Test
    void warnsOnceOfRefusedSettings() throws Exception {
        logInToKafka();
        List<String> topics = List.of(name + "-closed-a", name + "-closed-b", name + "-closed-queue");
        topics.forEach(topic -> stack.servers.kafka().createTopic(topic, 1));
        configureTopic(name, "unclean.leader.election.enable=true");
        jdbcSink();
        useQueue();
        set("topics=NAME,NAME-closed-a,NAME-closed-b", "errors.deadletterqueue.topic.name=NAME-closed-queue");
        pay(1);
        deploy();
        awaitOffset(1);
        awaitStatus("idle", "unclean");

        AclBinding denial = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name + "-closed", PatternType.PREFIXED),
                new AccessControlEntry(
                        "User:" + SecuredStack.USER, "*", AclOperation.DESCRIBE_CONFIGS, AclPermissionType.DENY));
        stack.admin.createAcls(List.of(denial)).all().get();
        awaitStatus("not checked");

        for (String command : List.of("status NAME --verbose", "preview NAME")) {
            Run run = run(command).exits(command.startsWith("status") ? 1 : 0).prints("unclean");
            assertThat(run.err()).hasLineCount(1).contains("denies DescribeConfigs on topic " + name + "-closed");
            assertThat(run.out()).doesNotContain("closed-a", "closed-b");
        }
        assertThat(run("status NAME --json").exits(1).json().findPath("queue").asText())
                .contains("it isn't known whether " + name + "-closed-queue keeps its dead letters");
    }

    @Test
    void givesDebeziumValidOptions() {
        useDatabase("database.");
        set(
                "connector.class=io.debezium.connector.postgresql.PostgresConnector",
                "database.hostname=127.0.0.1",
                "database.port=" + stack.servers.postgres().port(),
                "database.dbname=command",
                "plugin.name=pgoutput",
                "topic.prefix=NAME",
                "errors.tolerance=all",
                "snapshot.mode=always",
                "transforms=outbox",
                "transforms.outbox.type=io.effectivelyonce.outbox.OutboxEventRouter");
        config.keySet().removeIf(option -> option.equals("topics") || option.equals("database.url"));
        String[] findings = {"drops a row", "whole outbox", "disk"};
        run("status " + configFile()).exits(1).prints("unsafe: Connect drops a row");

        config.putAll(Run.advisedOptions(
                run("status --verbose " + configFile()).prints(findings).out()));

        run("status --verbose " + configFile()).hides(findings);
        assertThat(connect().validate(config.get("connector.class"), config)).isEmpty();
    }

    @Test
    void warnsOfCopiedConsumerGroup() throws Exception {
        jdbcSink();
        set("dedupe.consumer=shop-NAME");
        deploy();
        connect().awaitRunning(name, LIMIT);

        preview().hides(TAKES);
        preview("dedupe.consumer=").prints("set dedupe.consumer=shop-" + name);
        set("name=copy", "dedupe.consumer=own");
        preview().hides(TAKES);
        set("consumer.override.group.id=" + group());
        assertThat(preview().exits(1).err()).startsWith("effectively-once: warning: this file " + TAKES + name);
        Run accepted = run("preview --json --value-file " + stack.file("{\"amount\":1}") + " " + configFile());
        assertThat(accepted.exits(1).json().path("shared").asText()).contains(TAKES, "consumer group");
        preview("topics=", "topics.regex=NAME").prints(TAKES);
        preview("topics=other-NAME").hides(TAKES);
        connect().stop(name);
        preview().hides(TAKES);
    }

    private Run preview(String... changes) {
        Map<String, String> before = new HashMap<>(config);
        set(changes);
        String file = configFile();
        config.clear();
        config.putAll(before);
        return run("preview " + file);
    }

    private void followAdvice(String... findings) {
        run("preview " + configFile()).exits(0).prints(findings);
        String advice = run("status NAME --verbose").exits(0).prints(findings).out();
        config.putAll(Run.advisedOptions(advice.substring(advice.indexOf("advice:"))));
        deploy();
    }

    private void configureTopic(String topic, String settings) throws Exception {
        List<AlterConfigOp> changes = Stream.of(settings.split(",", -1))
                .map(setting -> setting.split("=", 2))
                .map(parts -> new AlterConfigOp(new ConfigEntry(parts[0], parts[1]), AlterConfigOp.OpType.SET))
                .toList();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        stack.admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
        // The broker applies the change a moment after the controller has accepted it.
        ConfigEntry changed = changes.get(0).configEntry();
        await().atMost(LIMIT)
                .until(() -> stack.admin
                        .describeConfigs(List.of(resource))
                        .all()
                        .get()
                        .get(resource)
                        .get(changed.name())
                        .value()
                        .equals(changed.value()));
    }

    private void sendUnreadable(int bytes) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", stack.servers.kafka().bootstrapServers(), "max.request.size", 2 * bytes);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(name, "large", "}" + " ".repeat(bytes)))
                    .get();
        }
    }

    private void readAgain() {
        connect().stop(name);
        connect().resetOffsets(name);
        connect().resume(name);
    }

    private void abortPayment() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", stack.servers.kafka().bootstrapServers(), "transactional.id", name);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "aborted", "{\"amount\":99}"))
                    .get();
            producer.abortTransaction();
        }
    }
}
