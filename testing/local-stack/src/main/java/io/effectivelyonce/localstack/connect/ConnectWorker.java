package io.effectivelyonce.localstack.connect;

import io.effectivelyonce.localstack.kafka.KafkaCluster;
import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.JavaServer;
import io.effectivelyonce.localstack.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A Connect worker with plugins in a {@code plugin.path}. By default, the workers of a stack form one cluster.
 *
 * <p>Its environment variables contain the addresses of the other servers of the stack: {@code POSTGRES_HOST},
 * {@code POSTGRES_PORT}, {@code POSTGRES_SSLMODE}, {@code POSTGRES_USER}, {@code POSTGRES_PASSWORD},
 * {@code ELASTICSEARCH_URL}.
 */
public final class ConnectWorker extends JavaServer {
    private static final String PART = "worker";
    private static final String DISTRIBUTED = "org.apache.kafka.connect.cli.ConnectDistributed";
    private static final String STANDALONE = "org.apache.kafka.connect.cli.ConnectStandalone";
    private static final String EXPORTER = "jmx-exporter";

    /**
     * The plugin scan logs every class that it finds, and each Kafka client logs its whole configuration, its version
     * and its end.
     */
    private static final List<String> QUIET_LOGGERS = List.of(
            "org.apache.kafka.connect.runtime.isolation",
            "org.apache.kafka.common.config",
            "org.apache.kafka.common.metrics",
            "org.apache.kafka.common.telemetry",
            "org.apache.kafka.common.utils.AppInfoParser");

    /**
     * The default properties of a worker. A test that kills a worker sets shorter sessions, so that the cluster notices
     * it sooner.
     */
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("group.id", "connect"),
            // The converters have no default, and most tests send plain JSON.
            Map.entry("key.converter", "org.apache.kafka.connect.json.JsonConverter"),
            Map.entry("value.converter", "org.apache.kafka.connect.json.JsonConverter"),
            Map.entry("key.converter.schemas.enable", "false"),
            Map.entry("value.converter.schemas.enable", "false"),
            Map.entry("config.storage.topic", "connect-configs"),
            Map.entry("offset.storage.topic", "connect-offsets"),
            Map.entry("status.storage.topic", "connect-status"),
            Map.entry("offset.storage.partitions", "1"),
            Map.entry("status.storage.partitions", "1"),
            // Each test that waits for a committed offset would take a minute.
            Map.entry("offset.flush.interval.ms", "1000"),
            // Scanning all classes takes seconds at each start, so only bin/compatibility does it.
            Map.entry("plugin.discovery", "service_load"),
            // Connectors read the servers' addresses from the environment.
            Map.entry("config.providers", "env"),
            Map.entry("config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider"),
            // A busy machine can stall a worker for longer than the default of ten seconds.
            Map.entry("session.timeout.ms", WorkerSettings.LONG_TIMEOUT_MS),
            // By default, Connect fails a starting exactly-once source if the machine stalls for three seconds.
            Map.entry("worker.sync.timeout.ms", "20000"),
            // Each rebalance waits for the members' next heartbeats.
            Map.entry("heartbeat.interval.ms", "2000"),
            Map.entry("consumer.heartbeat.interval.ms", "2000"),
            // The tasks of a stopped worker would stay unassigned for five minutes.
            Map.entry("scheduled.rebalance.max.delay.ms", "3000"));

    private final BuildLayout layout;
    private final KafkaCluster kafka;
    private final WorkerSettings settings;
    private final Supplier<Map<String, String>> addresses;
    private final int port = Ports.free();
    private final int jmxPort = Ports.free();
    private final int exporterPort = Ports.free();
    private final WorkerMetrics metrics = new WorkerMetrics(jmxPort);
    private final ConnectRest rest;

    /** {@code addresses} is called at each start, when the servers in it are running. */
    public ConnectWorker(
            String name,
            BuildLayout layout,
            Path stack,
            KafkaCluster kafka,
            WorkerSettings settings,
            Supplier<Map<String, String>> addresses) {
        super(name, stack);
        this.layout = layout;
        this.kafka = kafka;
        this.settings = settings;
        this.addresses = addresses;
        this.rest = new ConnectRest(url(), settings.access());
    }

    /** The URL of the REST interface, without a trailing slash. */
    public String url() {
        return settings.access().scheme() + "://127.0.0.1:" + port;
    }

    /** A client of the REST interface. */
    public ConnectRest rest() {
        return rest;
    }

    /** The worker's metrics, read over JMX. */
    public WorkerMetrics metrics() {
        return metrics;
    }

    /**
     * The address of the worker's metrics for Prometheus, as {@code host:port}.
     *
     * @throws IllegalStateException if {@link WorkerSettings#exporter} was not configured
     */
    public String exporter() {
        if (settings.exporterRules().isEmpty()) {
            throw new IllegalStateException(name() + " has no exporter: configure it with worker.exporter(rules)");
        }
        return "127.0.0.1:" + exporterPort;
    }

    @Override
    protected boolean restartsOften() {
        return settings.restartsOften();
    }

    public boolean isLater() {
        return settings.isLater();
    }

    /** The environment in which the command {@code effectively-once} runs as if on this worker's machine. */
    public Map<String, String> commandEnvironment() {
        Map<String, String> environment = new LinkedHashMap<>(environment());
        environment.put("EFFECTIVELY_ONCE_CONNECT", url());
        environment.put(
                "EFFECTIVELY_ONCE_WORKER_CONFIG",
                folder().resolve("worker.properties").toString());
        return environment;
    }

    @Override
    protected void prepare() throws IOException {
        Folders.delete(pluginPath());
        Files.createDirectories(pluginPath());
        for (PluginSource plugin : settings.plugins()) {
            plugin.installInto(pluginPath(), layout);
        }
        try (var out = Files.newBufferedWriter(configuration())) {
            properties().store(out, null);
        }
        if (usesLog4j()) {
            Files.writeString(logConfiguration(), log4jProperties());
        }
    }

    private boolean usesLog4j() {
        return settings.partOr(PART).equals(WorkerSettings.LOG4J_PART);
    }

    private Path logConfiguration() {
        return folder().resolve("log4j2.properties");
    }

    private static String log4jProperties() {
        StringBuilder text = new StringBuilder("""
shutdownHook=disable
appender.out.type=Console
appender.out.name=out
appender.out.layout.type=PatternLayout
appender.out.layout.charset=UTF-8
appender.out.layout.pattern=[%d] %p %X{connector.context}%m (%c)%n
rootLogger=INFO, out
""");
        for (int i = 0; i < QUIET_LOGGERS.size(); i++) {
            text.append("logger.%1$s.name=%2$s\nlogger.%1$s.level=WARN\n".formatted(i, QUIET_LOGGERS.get(i)));
        }
        return text.toString();
    }

    private Properties properties() {
        Properties properties = new Properties();
        if (settings.usesDefaults()) {
            properties.putAll(DEFAULTS);
        }
        properties.putAll(settings.properties());
        properties.put("bootstrap.servers", kafka.bootstrapServers());
        for (String topic : List.of("config", "offset", "status")) {
            properties.put(
                    topic + ".storage.replication.factor",
                    Integer.toString(kafka.brokers().size()));
        }
        properties.putAll(settings.settings());
        properties.keySet().removeAll(settings.removed());
        properties.put("listeners", url());
        properties.put("rest.advertised.host.name", "127.0.0.1");
        properties.put("rest.advertised.port", Integer.toString(port));
        properties.put("plugin.path", pluginPath().toString());
        return properties;
    }

    @Override
    protected Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>(addresses.get());
        environment.putAll(settings.environment());
        return environment;
    }

    @Override
    protected List<String> command() {
        List<String> options = settings.jvm();
        options.addAll(WorkerMetrics.jvmOptions(jmxPort));
        settings.exporterRules()
                .ifPresent(rules ->
                        options.add("-javaagent:" + layout.jars(EXPORTER).get(0) + "=" + exporter() + ":" + rules));
        if (usesLog4j()) {
            options.add("-Dlog4j2.configurationFile=" + logConfiguration());
        } else {
            options.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=info");
            QUIET_LOGGERS.forEach(logger -> options.add("-Dorg.slf4j.simpleLogger.log." + logger + "=warn"));
            options.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
            options.add("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
        }
        String part = settings.partOr(PART);
        String main = settings.connectorFiles().isPresent() ? STANDALONE : DISTRIBUTED;
        List<String> command =
                new ArrayList<>(java(settings.jdk(), options, layout.target(part), lib(), main, configuration()));
        settings.connectorFiles().map(ConnectWorker::jsonFiles).ifPresent(command::addAll);
        return command;
    }

    private static List<String> jsonFiles(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(".json"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The folder with the worker's Kafka jars. */
    public Path lib() {
        return layout.lib(settings.partOr(PART));
    }

    private Path configuration() {
        return folder().resolve("worker.properties");
    }

    private Path pluginPath() {
        return folder().resolve("plugins");
    }

    @Override
    protected void probe() throws IOException {
        rest.requireHealthy();
    }
}
