package io.effectivelyonce.localstack.kafka;

import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.JavaServer;
import io.effectivelyonce.localstack.server.Jdk;
import io.effectivelyonce.localstack.server.Ports;
import io.effectivelyonce.localstack.server.ServerFailedException;
import io.effectivelyonce.localstack.server.ServerProcess;
import io.effectivelyonce.localstack.server.SharedFolderCache;
import io.effectivelyonce.localstack.server.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** A server of a {@link KafkaCluster}, usually its only one. Topics are not created automatically. */
public final class KafkaBroker extends JavaServer {
    private static final String PART = "broker";
    private static final Duration FORMAT = Duration.ofMinutes(5);
    private static final Duration LEADERS = Duration.ofMinutes(2);
    private static final int PROBE_MS = 5_000;

    /** All clusters can have the same id, because they never connect to each other. */
    private static final Uuid CLUSTER_ID = new Uuid(1, 1);

    private final BuildLayout layout;
    private final BrokerSettings brokerSettings;
    private final KafkaNode node;
    private final int port = Ports.free();

    KafkaBroker(BuildLayout layout, Path stack, BrokerSettings brokerSettings, KafkaNode node) {
        super(node.name(), stack);
        this.layout = layout;
        this.brokerSettings = brokerSettings;
        this.node = node;
    }

    /** The id by which Kafka's metadata name this broker. */
    public int id() {
        return node.id();
    }

    /** The {@code bootstrap.servers} for clients. */
    public String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    /** The address of the listener that {@link BrokerSettings#sasl} has added. */
    public String saslServers() {
        return "127.0.0.1:" + brokerSettings.saslPort().orElseThrow();
    }

    /** A new admin client; the caller closes it. */
    public Admin admin() {
        return Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers()));
    }

    /** Creates a topic and waits until it is ready. */
    public void createTopic(String topic, int partitions) {
        createTopic(topic, partitions, Map.of());
    }

    /**
     * Creates a topic with configuration entries such as {@code cleanup.policy} and waits until each of its partitions
     * accepts records. Before that, the broker may refuse the first batch of an idempotent producer and accept the
     * second, and then the producer can never send the first.
     */
    public void createTopic(String topic, int partitions, Map<String, String> configuration) {
        NewTopic newTopic = new NewTopic(topic, Optional.of(partitions), Optional.empty()).configs(configuration);
        try (Admin admin = admin()) {
            admin.createTopics(List.of(newTopic)).all().get(2, TimeUnit.MINUTES);
            awaitLeaders(admin, topic, partitions);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while topic " + topic + " was created", e);
        } catch (Exception e) {
            throw new ServerFailedException("Topic " + topic + " could not be created: " + e.getMessage(), log(), e);
        }
    }

    /**
     * Waits until each partition's leader accepts requests. The broker's metadata may not contain the topic yet, which
     * fails at once and is retried.
     */
    private static void awaitLeaders(Admin admin, String topic, int partitions) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .collect(Collectors.toMap(Function.identity(), each -> OffsetSpec.latest()));
        long end = System.nanoTime() + LEADERS.toNanos();
        while (true) {
            try {
                admin.listOffsets(latest).all().get(2, TimeUnit.MINUTES);
                return;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException) || System.nanoTime() - end > 0) {
                    throw e;
                }
            }
            Wait.pause();
        }
    }

    @Override
    protected void prepare() throws IOException {
        write(properties(data()), configuration());
        if (!Files.exists(data())) {
            // under another name first, so that the data folder is always complete
            Path draft = folder().resolve("formatted");
            Folders.delete(draft);
            Folders.copy(formatted(), draft);
            Files.move(draft, data(), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** An empty data folder, which is formatted once for this node of all clusters. */
    private Path formatted() throws IOException {
        Path shared = layout.target(PART).resolve(name() + "-formatted-by-" + server());
        Path prepared = SharedFolderCache.folder(shared, folder -> {
            Path settings = folder.resolve("server.properties");
            write(properties(folder.resolve("data")), settings);
            List<String> command = new ArrayList<>(List.of(Jdk.current().program("java")));
            command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", layout.classPath(PART)));
            command.addAll(List.of("kafka.tools.StorageTool", "format", "-t"));
            command.addAll(List.of(CLUSTER_ID.toString(), "-c", settings.toString()));
            ServerProcess.run(command, folder, log(), FORMAT);
        });
        return prepared.resolve("data");
    }

    private String server() {
        return layout.jars(PART).stream()
                .map(jar -> jar.getFileName().toString())
                .filter(name -> name.startsWith("kafka_"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No server among " + layout.lib(PART)));
    }

    private static void write(Properties properties, Path file) throws IOException {
        try (var out = Files.newBufferedWriter(file)) {
            properties.store(out, null);
        }
    }

    private Properties properties(Path data) {
        Properties properties = new Properties();
        properties.put("process.roles", node.roles());
        properties.put("node.id", Integer.toString(node.id()));
        // The defaults of the internal topics need three brokers.
        for (String internal : List.of("offsets.topic", "transaction.state.log")) {
            properties.put(internal + ".replication.factor", "1");
            properties.put(internal + ".num.partitions", "1");
        }
        properties.put("transaction.state.log.min.isr", "1");
        properties.put("share.coordinator.state.topic.replication.factor", "1");
        properties.put("share.coordinator.state.topic.min.isr", "1");
        // By default, each new sink would wait three seconds.
        properties.put("group.initial.rebalance.delay.ms", "0");
        // The samples and the manual must work where brokers create no topics. With the default, a running sink would
        // also create a topic that a test has just deleted, or that a source is about to create with more partitions.
        properties.put("auto.create.topics.enable", "false");
        // a controller without followers need not write records twice a second to show that it is active
        properties.put("metadata.max.idle.interval.ms", "0");
        // Idle threads wake up several times a second, and the broker and the controller each have these pools.
        properties.put("num.io.threads", "3");
        properties.put("num.network.threads", "2");
        // The log cleaner allocates its buffer at the start, by default 128 MB.
        properties.put("log.cleaner.dedupe.buffer.size", Integer.toString(8 << 20));
        // Records with a fixed timestamp must not expire, whatever the date is on which a test runs.
        // Topics still need Kafka's default retention, because the CLI reports it. So the broker looks for expired
        // records only while it starts.
        properties.put("log.initial.task.delay.ms", "0");
        properties.put(
                "log.retention.check.interval.ms",
                Long.toString(Duration.ofDays(365).toMillis()));
        properties.putAll(brokerSettings.settings());
        properties.put("log.dirs", data.toString());
        String controller = "127.0.0.1:" + node.controllerPort();
        List<String> listeners = new ArrayList<>();
        if (node.isBroker()) {
            listeners.add("PLAINTEXT://" + bootstrapServers());
            properties.put("advertised.listeners", "PLAINTEXT://" + bootstrapServers());
        }
        if (node.isController()) {
            listeners.add("CONTROLLER://" + controller);
        }
        properties.put("listeners", String.join(",", listeners));
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put("controller.quorum.voters", KafkaNode.CONTROLLER + "@" + controller);
        properties.put("inter.broker.listener.name", "PLAINTEXT");
        properties.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        brokerSettings.saslPort().ifPresent(secured -> {
            for (String key : List.of("listeners", "advertised.listeners")) {
                properties.put(key, properties.get(key) + ",SASL_SSL://127.0.0.1:" + secured);
            }
            properties.put(
                    "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL");
        });
        return properties;
    }

    @Override
    protected List<String> command() {
        List<String> options = brokerSettings.jvm();
        options.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
        options.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
        options.add("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
        return java(Jdk.current(), options, layout.target(PART), layout.lib(PART), "kafka.Kafka", configuration());
    }

    private Path configuration() {
        return folder().resolve("server.properties");
    }

    private Path data() {
        return folder().resolve("data");
    }

    @Override
    protected void probe() throws IOException, ExecutionException {
        if (!node.isBroker()) {
            new Socket(InetAddress.getLoopbackAddress(), node.controllerPort()).close();
            return;
        }
        // checked first, because an admin client without a broker fills the caller's log with warnings
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        Map<String, Object> config = Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers(),
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                PROBE_MS,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                PROBE_MS);
        try (Admin admin = Admin.create(config)) {
            int brokers = admin.describeCluster().nodes().get().size();
            if (brokers == 0) {
                throw new IllegalStateException("no broker is registered yet");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }
}
