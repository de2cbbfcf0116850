package io.effectivelyonce.endtoend.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.KafkaScripts;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.endtoend.RunbookPage;
import io.effectivelyonce.endtoend.environment.CliJvm;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;

/** Pastes the commands of the page "Another Kafka cluster" for a move in one direction. */
record ClusterMove(LocalStack from, LocalStack to, Path folder, Map<String, String> variables) {
    static final String PAGE = "runbook/another-cluster.md";
    static final String REPAIR = "Reused offsets";
    static final Duration LIMIT = Duration.ofMinutes(3);

    /** Repeats the assertion until it holds. Tables and indices may not exist at first. */
    static void eventually(ThrowingRunnable assertion) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    static String block(String heading, String language, int index) throws IOException {
        return PageConfig.blocks(PAGE + "#" + heading, language).get(index);
    }

    ClusterMove back() {
        return new ClusterMove(to, from, folder, variables);
    }

    ClusterMove with(String variable, String value) {
        Map<String, String> changed = new HashMap<>(variables);
        changed.put(variable, value);
        return new ClusterMove(from, to, folder, changed);
    }

    ConnectRest oldConnect() {
        return from.connect().rest();
    }

    ConnectRest newConnect() {
        return to.connect().rest();
    }

    RawTopic oldTopic(String name) {
        return new RawTopic(from.kafka().bootstrapServers(), name);
    }

    RawTopic newTopic(String name) {
        return new RawTopic(to.kafka().bootstrapServers(), name);
    }

    /** Runs a block of the page, which must succeed, and returns its output. */
    String follow(String heading, int index) throws IOException, InterruptedException {
        return paste(block(heading, "sh", index));
    }

    /** Runs commands in a shell that has the page's variables and functions. */
    String paste(String commands) throws IOException, InterruptedException {
        Map<String, String> environment = to.connect().commandEnvironment();
        environment.putAll(variables);
        environment.put("OLD_CONNECT", from.connect().url());
        environment.put("OLD_KAFKA", from.kafka().bootstrapServers());
        environment.put("CONNECT", to.connect().url());
        environment.put("KAFKA", to.kafka().bootstrapServers());
        return run("source effectively-once-functions.sh\n" + commands, environment);
    }

    /** Runs a block as in a failover: the shell has only the worker's own variables, and loads what was saved. */
    void followFromColdStart(String heading, int index) throws IOException, InterruptedException {
        Map<String, String> environment = to.connect().commandEnvironment();
        environment.keySet().removeIf(name -> name.startsWith("EFFECTIVELY_ONCE_"));
        run(block("An unplanned failover", "sh", 0) + block(heading, "sh", index), environment);
    }

    private String run(String commands, Map<String, String> environment) throws IOException, InterruptedException {
        Checkout checkout = Checkout.find();
        environment.put("JAVA_OPTS", CliJvm.options());
        Path cli = checkout.cliScripts();
        environment.put("PATH", cli + File.pathSeparator + CommandLineTools.path(checkout));
        String setup = "cd " + KafkaScripts.quoted(folder.toString()) + "\n";
        ProgramOutput output = RunbookPage.named(checkout, "Another Kafka cluster")
                .pasteWithoutFunctions(setup + commands, environment);
        assertThat(output.code()).as(commands + output.text()).isZero();
        return output.text().replace("block ended with 0", "").strip();
    }

    void startMirror() throws IOException, InterruptedException {
        follow("Prepare the new cluster", 1);
        newConnect().awaitRunning("mirror", LIMIT);
    }

    void saveConfigs() throws IOException, InterruptedException {
        follow("Prepare the new cluster", 2);
    }

    String partitionsBehind() throws IOException, InterruptedException {
        return follow("A planned move", 1);
    }

    void awaitMirror() {
        eventually(() -> assertThat(partitionsBehind()).isEmpty());
    }

    void startConnectors() throws IOException, InterruptedException {
        follow("A planned move", 4);
    }

    /** Takes the step of the repair that lets these sinks begin at a time, under new names. */
    void beginAnew(String time, List<String> sinks) throws IOException, InterruptedException {
        paste(forSinks(block(REPAIR, "sh", 0), sinks).replace("TIME", time));
    }

    void resumeRepaired(List<String> sinks) throws IOException, InterruptedException {
        paste(forSinks(block(REPAIR, "sh", 1), sinks));
    }

    private static String forSinks(String block, List<String> sinks) {
        return block.replace("sink-tables sink-indices", String.join(" ", sinks));
    }

    /** Removes the old topic's records below an offset, as its retention would. A mirror then gets lower offsets. */
    void expire(String topic, long before) throws Exception {
        try (Admin admin = from.kafka().admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(before)))
                    .all()
                    .get();
        }
    }

    /**
     * Lets MirrorMaker translate the offsets of these sinks, against the page's advice. They must have read all
     * records.
     */
    void translateOffsets(String topic, List<String> sinks) throws Exception {
        Map<String, String> config = configOf(newConnect(), "mirror");
        config.put("name", "checkpoints");
        config.put("connector.class", "org.apache.kafka.connect.mirror.MirrorCheckpointConnector");
        config.put("groups", "connect-(" + String.join("|", sinks) + ")");
        config.put("groups.exclude", "none");
        config.put("checkpoints.topic.replication.factor", "1");
        config.put("emit.checkpoints.interval.seconds", "1");
        config.put("sync.group.offsets.enabled", "true");
        config.put("sync.group.offsets.interval.seconds", "1");
        newConnect().put("checkpoints", config);
        sinks.forEach(newTopic(topic)::awaitReadBy);
        newConnect().delete("checkpoints");
    }

    /** Deploys a connector on the new cluster as it is, without the page's steps. */
    void redeploy(String name) {
        Map<String, String> config = configOf(oldConnect(), name);
        oldConnect().stop(name);
        newConnect().put(name, config);
    }

    private static Map<String, String> configOf(ConnectRest connect, String name) {
        Map<String, String> config = new HashMap<>();
        connect.config(name)
                .properties()
                .forEach(option -> config.put(option.getKey(), option.getValue().asText()));
        return config;
    }

    /** Waits until the sink has stopped on the new cluster, with a message that leads to the page. */
    void awaitStop(String sink) {
        eventually(() -> assertThat(newConnect().status(sink).path("tasks").toString())
                .as(sink)
                .contains("FAILED", PAGE));
    }

    /** Asserts that a command of the CLI objects, leads to the page, and offers nothing that would lose events. */
    void assertLeadsToPage(String arguments) {
        CommandRun run = CommandRun.on(to.connect(), arguments);
        assertThat(run.objects()).as(run.toString()).isTrue();
        assertThat(run.output())
                .contains(PAGE)
                .doesNotContain("effectively-once skip", "verdict: safe", "take a new snapshot");
    }
}
