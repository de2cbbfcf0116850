package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.connect.ConnectHttp;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Plugins;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.kafka.KafkaClassPreloader;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The Connect and Kafka clients of one run of the CLI. Each is created at its first use, and shared by connectors with the same settings. */
public final class Cluster implements AutoCloseable {
    private final ClusterOptions options;
    private final Report report;
    private final WorkerConfig worker;
    private final Map<Map<String, Object>, KafkaAdmin> admins = new ConcurrentHashMap<>();
    private final Map<Map<String, Object>, TopicReader> readers = new ConcurrentHashMap<>();
    private final List<Sink> sinks = new CopyOnWriteArrayList<>();
    private ConnectClient connect;

    public Cluster(ClusterOptions options, Report report) {
        KafkaClassPreloader.preload();
        this.options = options;
        this.report = report;
        this.worker = new WorkerConfig(options.workerConfig, options.bootstrap, options.pluginPath);
    }

    public WorkerConfig worker() {
        return worker;
    }

    synchronized WorkersPlugins plugins() {
        return new WorkersPlugins(worker.plugins(), options.connect.map(address -> connect()));
    }

    public Report report() {
        return report;
    }

    public ConnectClient connect() {
        if (connect == null) {
            String address = options.connect.orElseThrow(() -> CommandException.usage(
                    "Connect's address is missing; give --connect, or set EFFECTIVELY_ONCE_CONNECT"));
            connect = new ConnectClient(new ConnectHttp(address, options.login(), worker, options.authorities));
        }
        return connect;
    }

    /** Returns the connectors with these names or configuration files, or all connectors if the list is empty. */
    public List<Connector> connectors(List<String> chosen) {
        return chosen.isEmpty()
                ? connect().connectors()
                : chosen.stream().map(this::connector).toList();
    }

    /** Returns the connectors that Connect has, or none if Connect can't be reached, as when the operator gives only files. */
    public List<Connector> deployed() {
        return CommandException.valueOr(() -> connect().connectors(), List.of());
    }

    /** Returns the sinks with these names or configuration files, or all sinks of this project if the list is empty. */
    public List<Sink> sinks(List<String> chosen) {
        return chosen.isEmpty()
                ? connect().connectors().stream()
                        .flatMap(each -> asSink(each).stream())
                        .toList()
                : chosen.stream().map(this::sink).toList();
    }

    public Sink sink(String nameOrFile) {
        return requireSink(connector(nameOrFile));
    }

    /** Returns a sink with the configuration that Connect has, never with that of a file. */
    public Sink deployedSink(String name) {
        return requireSink(connect().connector(name));
    }

    public Optional<Sink> asSink(Connector connector) {
        Optional<Sink> sink = ServiceLoader.load(InspectorProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> Plugins.names(
                        connector.className(), provider.connector().getClass(), "Connector"))
                .findFirst()
                .map(provider -> new Sink(connector, provider, this));
        sink.ifPresent(sinks::add);
        return sink;
    }

    public Sink requireSink(Connector connector) {
        return asSink(connector)
                .orElseThrow(() -> CommandException.usage("this command is for the sinks of Effectively Once, and "
                        + connector + " is a " + connector.className()
                        + "; name a sink that reads its topics, or use status, which takes any connector"));
    }

    private Connector connector(String nameOrFile) {
        return nameOrFile.matches("(?is).*\\.(json|properties)")
                ? new Connector(ConfigFiles.connector(Path.of(nameOrFile)), Optional.empty())
                : connect().connector(nameOrFile);
    }

    public KafkaAdmin admin(Connector connector) {
        return admins.computeIfAbsent(worker.client("consumer", connector.config()), KafkaAdmin::new);
    }

    /** Returns a reader for a source connector's topics. It logs in as the worker's consumers do, because a source has no consumer. */
    public TopicReader reader(boolean committedOnly) {
        String level = committedOnly ? "read_committed" : "read_uncommitted";
        return reader(new Connector(Map.of("consumer.override.isolation.level", level), Optional.empty()));
    }

    public TopicReader reader(Connector connector) {
        Map<String, Object> settings = worker.client("consumer", connector.config());
        if (!readers.containsKey(settings)) {
            // This call fails with a clear message if the address or the login is wrong. It is outside the map's lock,
            // so that several threads can wait for an unreachable broker at the same time.
            admin(connector).topics();
        }
        return readers.computeIfAbsent(settings, absent -> new TopicReader(settings, report));
    }

    /** Closes the sinks, so that a subcommand that repeats its queries gets the connectors' present configurations each time. */
    public void closeSinks() {
        sinks.forEach(Sink::close);
        sinks.clear();
    }

    @Override
    public void close() {
        closeSinks();
        readers.values().forEach(TopicReader::close);
        admins.values().forEach(KafkaAdmin::close);
    }
}
