package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.connect.ConnectHttp;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.KafkaLogins;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.ClientSettings;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.kafka.KafkaClassPreloader;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The Connect and Kafka clients of one run of the CLI. Each is created on first use, and shared by connectors with the
 * same settings.
 */
public final class Cluster implements AutoCloseable {
    private final ClusterOptions options;
    private final Report report;
    private final WorkerConfig worker;
    private final KafkaLogins logins;
    private final Map<ClientSettings, KafkaAdmin> admins = new ConcurrentHashMap<>();
    private final Map<ClientSettings, TopicReader> readers = new ConcurrentHashMap<>();
    /** All sinks that {@link #asSink} has created, so that they can be closed. */
    private final List<Sink> sinks = new CopyOnWriteArrayList<>();

    private ConnectClient connect;

    public Cluster(ClusterOptions options, Report report) {
        KafkaClassPreloader.preload();
        this.options = options;
        this.report = report;
        Map<String, String> commandConfig =
                options.commandConfig.map(ConfigFiles::commandConfig).orElse(Map.of());
        this.worker = new WorkerConfig(options.workerConfig, commandConfig, options.pluginPath);
        this.logins = new KafkaLogins(worker, options.bootstrap, commandConfig);
    }

    public KafkaLogins logins() {
        return logins;
    }

    /**
     * Returns whether the operator has supplied Kafka credentials, and so isn't expected to have the worker's secrets.
     */
    public boolean usesOperatorCredentials() {
        return options.commandConfig.isPresent();
    }

    public WorkerConfig worker() {
        return worker;
    }

    synchronized WorkersPlugins plugins() {
        return new WorkersPlugins(worker.plugins(), options.connect.map(address -> connect()), report);
    }

    public Report report() {
        return report;
    }

    /** Returns whether the operator has given Connect's address. */
    public boolean hasConnect() {
        return options.connect.isPresent();
    }

    public synchronized ConnectClient connect() {
        if (connect == null) {
            String address = options.connect.orElseThrow(() -> CommandException.usage(
                    "Connect's address is missing; specify --connect, or set EFFECTIVELY_ONCE_CONNECT"));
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

    /**
     * Returns the connectors that Connect has, or none if Connect can't be reached, as when the operator gives only
     * files.
     */
    public List<Connector> deployed() {
        return report.check("the other connectors", () -> connect().connectors(), List.of());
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
        Optional<Sink> sink = connector.kind().sink().map(provider -> new Sink(connector, provider, this));
        sink.ifPresent(sinks::add);
        return sink;
    }

    public Sink requireSink(Connector connector) {
        return asSink(connector)
                .orElseThrow(() -> CommandException.usage("this command is for Effectively Once sinks, and "
                        + connector + " is a " + connector.written("connector.class")
                        + "; specify a sink that reads its topics, or use status, which accepts any connector"));
    }

    private Connector connector(String nameOrFile) {
        return nameOrFile.matches("(?is).*\\.(json|properties)")
                ? new Connector(ConfigFiles.connector(Path.of(nameOrFile)), Optional.empty())
                : connect().connector(nameOrFile);
    }

    public KafkaAdmin admin(ClientSettings settings) {
        return admins.computeIfAbsent(settings, absent -> new KafkaAdmin(settings, report));
    }

    /**
     * Returns settings that may read a source's topics. A source only writes them, so the source's credentials may lack
     * that permission.
     */
    public ClientSettings loginToRead(Connector source, Collection<String> topics) {
        return firstThatMayRead(
                topics, List.of(() -> logins.consumer(source), () -> logins.producer(source), logins::defaultConsumer));
    }

    /** If no principal may read the topics, returns the first one, so that its use fails with the reason. */
    public ClientSettings firstThatMayRead(Collection<String> topics, List<Supplier<ClientSettings>> candidates) {
        // The candidates often have the same credentials, and each request to an unresponsive broker takes a full
        // timeout.
        List<ClientSettings> usable = candidates.stream()
                .flatMap(login -> CommandException.valueOr(() -> Stream.of(login.get()), Stream.empty()))
                .distinct()
                .toList();
        return usable.stream()
                .filter(login -> CommandException.valueOr(() -> admin(login).mayRead(topics), false))
                .findFirst()
                .orElseGet(candidates.get(0));
    }

    /** Returns a reader for these topics of a source connector. */
    public TopicReader reader(Connector source, Collection<String> topics, boolean committedOnly) {
        String level = committedOnly ? "read_committed" : "read_uncommitted";
        return reader(loginToRead(source, topics).with("isolation.level", level));
    }

    public TopicReader reader(ClientSettings settings) {
        if (!readers.containsKey(settings)) {
            // This call fails with a clear message if the address or the credentials are wrong. It is outside the map's
            // lock, so that several threads can wait for an unreachable broker at the same time.
            admin(settings).topics();
        }
        return readers.computeIfAbsent(settings, absent -> new TopicReader(settings, report));
    }

    /**
     * Closes the sinks, so that a subcommand that repeats its queries gets the connectors' present configurations each
     * time.
     */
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
