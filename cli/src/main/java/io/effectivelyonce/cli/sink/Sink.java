package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.PluginVersions;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.ClientSettings;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.inspect.TestTarget;
import io.effectivelyonce.sink.traits.SinkTraits;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * A connector that runs one of this project's sinks. It resolves its secrets and contacts its servers only on demand.
 */
public final class Sink implements AutoCloseable {
    private final Connector connector;
    private final InspectorProvider provider;
    private final Cluster cluster;
    private final Settings settings;
    /** This field and the following ones are null until their first use. {@link #records()} also sets the plugins. */
    private SinkInspector<?> inspector;

    private WorkersPlugins plugins;
    private SecretMasker secrets;
    private RecordInspector records;

    Sink(Connector connector, InspectorProvider provider, Cluster cluster) {
        this.connector = connector;
        this.provider = provider;
        this.cluster = cluster;
        this.settings = new Settings(connector, cluster.worker());
    }

    public String name() {
        return connector.name();
    }

    public Connector connector() {
        return connector;
    }

    public Cluster cluster() {
        return cluster;
    }

    public WorkerConfig worker() {
        return cluster.worker();
    }

    public Settings settings() {
        return settings;
    }

    public SinkTraits traits() {
        return settings.traits();
    }

    /** Returns the option's {@linkplain Settings#value value}. */
    public String option(String key) {
        return settings.value(key);
    }

    /** Returns those of the options that have another value in the other sink. */
    public List<String> differences(Sink other, Collection<String> options) {
        return options.stream()
                .filter(option -> !settings.comparable(option).equals(other.settings.comparable(option)))
                .toList();
    }

    /** Runs a check of this sink. If it fails, the fallback is returned, and {@code --verbose} reports the check. */
    public <T> T check(String subject, Supplier<T> check, T fallback) {
        return cluster.report().check(subject + " of " + name(), check, fallback);
    }

    public void skipped(String subject, String reason) {
        cluster.report().skipped(subject + " of " + name(), reason);
    }

    /** Returns whether a rejected record blocks its key. This needs none of the sink's secrets. */
    public boolean holdsKeys() {
        return settings.is("preserve.key.order", "true");
    }

    /** Returns the names in {@code previous.name}. */
    public List<String> earlierNames() {
        return StoredOptions.earlierValues(settings.comparable(StoredOptions.PREVIOUS + StoredOptions.NAME));
    }

    /** Returns the comparison that the sink's tasks make, or empty if they store no options under a consumer name. */
    public Optional<StoredOptions> storedOptions() {
        Map<String, String> options = provider.options().normalize(worker().resolve(connector.config()));
        return traits().idTable().isEmpty() || RedriveOptions.isEnabled(options)
                ? Optional.empty()
                : Optional.of(new StoredOptions(provider.options()::traits, options));
    }

    /** Returns the unaccepted changes of the {@link #storedOptions}. This asks only the sink's database. */
    public List<StoredOptions.Change> changedOptions() {
        return storedOptions()
                .map(options ->
                        options.changes(inspector().table().orElseThrow().storedOptions()))
                .orElse(List.of());
    }

    public boolean writesIndex() {
        return connector.kind() == ConnectorKind.ELASTICSEARCH_SINK;
    }

    /** Returns the parts of the name of the table or index that gets all of a topic's records, if there is one. */
    public Optional<List<String>> targetOf(String topic) {
        try {
            return traits().targetNames().flatMap(names -> names.ofTopic().apply(topic));
        } catch (IllegalArgumentException e) {
            throw new CommandException(name() + " has no valid table or index for " + topic + "; preview says why");
        }
    }

    /** Returns what the sink sends if it has a delivery table. This needs none of its secrets. */
    public DeliveryKind deliveryKind() {
        return connector.kind() == ConnectorKind.SMTP_SINK ? DeliveryKind.MAIL : DeliveryKind.REQUEST;
    }

    public RequestsInDoubt requestsInDoubt() {
        return inspector()
                .requestsInDoubt()
                .orElseThrow(() -> new CommandException(name()
                        + " records no requests or emails; specify an HTTP sink with a delivery.table,"
                        + " or an SMTP sink"));
    }

    /** Returns the sink's code for reading its target. This needs the sink's secrets. */
    public SinkInspector<?> inspector() {
        if (inspector == null) {
            inspector = configured(provider::inspect);
        }
        return inspector;
    }

    /** Returns the decoder and inspector of records. This needs the sink's secrets, converters and transforms. */
    public RecordInspector records() {
        if (records == null) {
            plugins = cluster.plugins();
            records = new RecordInspector(
                    configured(config -> new RecordDecoder(config, worker(), plugins)), inspector());
        }
        return records;
    }

    /**
     * Builds something from the resolved configuration. Errors are masked, because the error for an invalid option
     * quotes its value.
     */
    private <T> T configured(Function<Map<String, String>, T> reading) {
        try {
            return reading.apply(worker().resolve(connector.config()));
        } catch (KafkaException e) {
            throw new CommandException(secrets().mask(String.valueOf(e.getMessage())));
        }
    }

    public SecretMasker secrets() {
        if (secrets == null) {
            secrets = new SecretMasker(connector.config(), provider.connector().config(), worker());
        }
        return secrets;
    }

    public ConnectClient connect() {
        return cluster.connect();
    }

    public ClientSettings consumerSettings() {
        return cluster.logins().consumer(connector);
    }

    public KafkaAdmin admin() {
        return cluster.admin(consumerSettings());
    }

    public TopicReader reader() {
        return cluster.reader(consumerSettings());
    }

    /**
     * Returns the topics that the connector lists, whether they exist or not, or the existing topics that match its
     * pattern.
     */
    public List<String> topics() {
        return option("topics.regex").isEmpty()
                ? RawOptions.split(option("topics"))
                : admin().topics().stream()
                        .filter(topicPattern().asMatchPredicate())
                        .sorted()
                        .toList();
    }

    /** Kafka lists only the topics that a principal may describe, and the operator's credentials aren't the sink's. */
    public boolean mayHaveHiddenTopics() {
        return settings.has("topics.regex") && cluster.usesOperatorCredentials();
    }

    /** Returns false only if the two sinks are known to read different topics. */
    public boolean mayShareTopic(Sink other) {
        return (settings.has("topics.regex")
                        && differences(other, List.of("topics.regex")).isEmpty())
                || check("the topics", () -> !Collections.disjoint(topics(), other.topics()), true);
    }

    /** Returns {@code topics.regex}, which matches no topic if it isn't set. No worker has validated it in a file. */
    public Pattern topicPattern() {
        try {
            return Pattern.compile(option("topics.regex"));
        } catch (PatternSyntaxException e) {
            throw new CommandException("topics.regex of " + name() + " is not a regular expression ("
                    + e.getDescription() + "); write it as in orders.*");
        }
    }

    /** Returns the offsets that each partition of the sink's topics has now. */
    public List<OffsetRange> ranges() {
        return reader().ranges(topics());
    }

    public Map<TopicPartition, OffsetAndMetadata> commits() {
        return admin().committed(group());
    }

    /**
     * Returns the configured database and table in which the sink records events, for comparing them with another
     * sink's.
     */
    public TableAddress claimsAddress() {
        return settings.has("delivery.connection.url")
                ? TableAddress.of(this, "delivery.connection.", "delivery.table")
                : TableAddress.of(this, "connection.", "dedupe.table.name");
    }

    /** Returns the configured database and name format of the tables that the sink fills. */
    public TableAddress tablesAddress() {
        return TableAddress.of(this, "connection.", "table.name.format");
    }

    public String group() {
        return option(Connector.GROUP);
    }

    /** Reads the sink's committed offsets from Kafka. */
    public SinkOffsets offsets() {
        Map<TopicPartition, Long> committed = new HashMap<>();
        commits().forEach((partition, commit) -> committed.put(partition, commit.offset()));
        return new SinkOffsets(committed, offsetReset().orElse(SinkOffsets.EARLIEST), connector.is("RUNNING"));
    }

    /**
     * Returns the consumer's {@code auto.offset.reset}, or empty if it comes from the worker's properties and those are
     * not given.
     */
    public Optional<String> offsetReset() {
        return Optional.of(option("consumer.override.auto.offset.reset"))
                .filter(override -> !override.isEmpty())
                .or(() -> worker().offsetReset(SinkOffsets.EARLIEST))
                .map(word -> word.strip().toLowerCase(Locale.ROOT));
    }

    /**
     * An error of the connector's own validation.
     *
     * @param mayBeTemporary whether the server may only be unavailable or slow for the moment, as behind a lock
     */
    public record Problem(String message, boolean mayBeTemporary) {}

    /** Returns the errors of the connector's own validation, by option. */
    public Map<String, Problem> problems(boolean withServers) {
        Map<String, String> config = new HashMap<>(worker().resolve(connector.config()));
        config.put(ServerCheck.ENABLED, Boolean.toString(withServers));
        Map<String, Problem> problems = new LinkedHashMap<>();
        for (ConfigValue value : provider.connector().validate(config).configValues()) {
            value.errorMessages().stream()
                    .findFirst()
                    .map(text -> new Problem(
                            secrets().mask(text.replace(ServerCheck.FIX, "")), text.contains(ServerCheck.FIX)))
                    .ifPresent(problem -> problems.put(value.name(), problem));
        }
        return problems;
    }

    /**
     * Returns the connector's options, changed so that it writes to the test target and contacts none of the configured
     * servers.
     */
    public Map<String, String> optionsFor(TestTarget target) {
        return provider.redirect(connector.config(), target);
    }

    /**
     * Refuses transforms of another Kafka version than the workers have. This must be called before a decoded record is
     * written.
     */
    public void requireWorkersPlugins() {
        records();
        plugins.requireWorkersKafka();
    }

    /**
     * Refuses a CLI of another version than the workers' sink, because it could write data that their version doesn't
     * expect.
     */
    public void requireWorkersVersion() {
        if (connector.isDeployed()) {
            SinkConnector bundled = provider.connector();
            List<String> installed = connect().versions(bundled.getClass().getName());
            Optional<String> running = PluginVersions.choose(installed, option("connector.plugin.version"));
            if (!running.equals(Optional.of(bundled.version()))) {
                throw CommandException.refused("the workers run sink version " + running.orElse("none")
                        + ", and this CLI is version " + bundled.version() + "; use the matching CLI version");
            }
        }
    }

    @Override
    public void close() {
        if (inspector != null) {
            inspector.close();
        }
    }
}
