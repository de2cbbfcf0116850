package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.connect.ConnectHttp;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Plugins;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.ClientClasses;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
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

/** The clients of one command. Each is made at its first use, and shared by the connectors with the same credentials. */
public final class Cluster implements AutoCloseable {
    private final ClusterOptions options;
    private final Report report;
    private final WorkerConfig worker;
    private final Map<Map<String, Object>, KafkaAdmin> admins = new ConcurrentHashMap<>();
    private final Map<Map<String, Object>, TopicReader> readers = new ConcurrentHashMap<>();
    private final List<Sink> sinks = new CopyOnWriteArrayList<>();
    private ConnectClient connect;

    public Cluster(ClusterOptions options, Report report) {
        ClientClasses.preload();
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

    /** The connectors with these names or files; all if none is given. */
    public List<Connector> connectors(List<String> chosen) {
        return chosen.isEmpty()
                ? connect().connectors()
                : chosen.stream().map(this::connector).toList();
    }

    /** The connectors that Connect has; none if it can't be asked, as when files stand for the connectors. */
    public List<Connector> deployed() {
        try {
            return connect().connectors();
        } catch (CommandException e) {
            return List.of();
        }
    }

    /** The sinks with these names or files; all of ours if none is given. */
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

    /** A sink that the command is going to stop, so that only Connect's configuration counts. */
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

    /** Reads the topics of a source, with the credentials of the worker's consumers, because a source has none. */
    public TopicReader reader(boolean committedOnly) {
        String level = committedOnly ? "read_committed" : "read_uncommitted";
        return reader(new Connector(Map.of("consumer.override.isolation.level", level), Optional.empty()));
    }

    public TopicReader reader(Connector connector) {
        Map<String, Object> settings = worker.client("consumer", connector.config());
        if (!readers.containsKey(settings)) {
            // fails with the remedy if the address or the login is wrong; outside the map's lock, so that threads wait
            // together
            admin(connector).topics();
        }
        return readers.computeIfAbsent(settings, absent -> new TopicReader(settings, report));
    }

    /** For a command that asks again and again, each time with the connectors' present configurations. */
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
