package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.elasticsearch.client.ConnectionConfig;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.elasticsearch.index.IndexRequirements;
import io.effectivelyonce.elasticsearch.index.OptionEntries;
import io.effectivelyonce.elasticsearch.index.WriteTarget;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.traits.StoredOptions;
import io.effectivelyonce.sink.truncate.Truncates;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;

/** The parsed configuration of a connector. */
public final class ElasticsearchSinkConfig {
    /** What to do with a record whose value is null. */
    public enum NullValues {
        IGNORE,
        DELETE,
        FAIL
    }

    private final OptionValues values;
    private final String name;
    private final ConnectionConfig connection;
    private final TaskPurpose purpose;

    /** @throws ConfigException naming the option, if a value is invalid or missing */
    public ElasticsearchSinkConfig(Map<String, String> props) {
        this(props, TaskPurpose.CONNECTOR);
    }

    public ElasticsearchSinkConfig(Map<String, String> props, TaskPurpose purpose) {
        this(ElasticsearchSinkOptions.INSTANCE.parse(props), purpose);
    }

    /** Creates a configuration that is only complete enough for validation's checks of the server. */
    public ElasticsearchSinkConfig(AcceptedOptions accepted) {
        this(accepted.values(), TaskPurpose.CONNECTOR);
    }

    private ElasticsearchSinkConfig(OptionValues values, TaskPurpose purpose) {
        this.purpose = purpose;
        this.values = values;
        this.name = values.configured().getOrDefault("name", "elasticsearch");
        this.connection = ConnectionConfig.of(values);
    }

    public String name() {
        return name;
    }

    /** The topics that the records come from; empty if they aren't listed by name. */
    public List<String> topics() {
        return ConfigValidator.topics(values);
    }

    public List<URI> nodes() {
        return NodeUrlsValidator.parse(values.getList(ConnectionOptions.URL));
    }

    /** Credentials, trust and proxy. */
    public ConnectionConfig connection() {
        return connection;
    }

    public Duration connectTimeout() {
        return values.getDuration(ConnectionOptions.CONNECT_TIMEOUT);
    }

    public Duration readTimeout() {
        return values.getDuration(ConnectionOptions.READ_TIMEOUT);
    }

    public IndexNames index() {
        return new IndexNames(values);
    }

    public WriteTarget target() {
        return WriteOnceOptions.target(values);
    }

    /** The fields that may give a document for a data stream its {@code @timestamp}. */
    public List<String> timestampFields() {
        return values.getList(WriteOnceOptions.TIMESTAMP_FIELD);
    }

    /** Whether topic, partition and offset are the document ID instead of {@link #idFrom}. */
    public boolean ignoresKey() {
        return values.getBoolean(DocumentOptions.KEY_IGNORE);
    }

    /** The selectors whose values together are the document ID. */
    public List<Selector> idFrom() {
        return values.getList(DocumentOptions.ID_FROM).stream()
                .map(Selector::parse)
                .toList();
    }

    /** Whether dates and times are written as numbers instead of text. */
    public boolean numericDates() {
        return values.is(DocumentOptions.DATE_FORMAT, "numeric");
    }

    /** How the values of documents are written. */
    public ValueFormat valueFormat() {
        return new ValueFormat(compactMaps(), numericDates(), UnavailableValue.of(values));
    }

    /** The truncates of the source table that the user has listed; empty if the documents are a log and no copy. */
    public Optional<Truncates> truncates() {
        return ignoresKey() || target().writesOnce() ? Optional.empty() : Optional.of(Truncates.of(values));
    }

    /** The selector of the routing value; empty if the ID determines the shard. */
    public Optional<Selector> routingFrom() {
        return values.optional(DocumentOptions.ROUTING_FROM).map(Selector::parse);
    }

    /** The ingest pipeline; empty to use the index's own. */
    public Optional<String> pipeline() {
        return values.optional(DocumentOptions.PIPELINE);
    }

    /** Whether maps with text keys are written as objects. */
    public boolean compactMaps() {
        return values.getBoolean(DocumentOptions.COMPACT_MAPS);
    }

    /** The connector's requirements for its indices. */
    public IndexRequirements indexRules() {
        boolean deletes = softDeleteField().isEmpty()
                && (onNull() == NullValues.DELETE || deleteWhen().isPresent());
        return IndexOptions.rules(
                values,
                versionFrom().canonical(),
                versionKey(),
                deletes,
                !numericDates(),
                target(),
                index().dependsOnRecord(),
                indicesExpire(),
                optionEntries());
    }

    /** A redrive and the CLI write the records of another connector on purpose. */
    private OptionEntries optionEntries() {
        return redrives() || purpose.isDetached() || !values.isSet(StoredOptions.NAME)
                ? OptionEntries.NONE
                : new OptionEntries(
                        Optional.of(new StoredOptions(ElasticsearchSinkOptions.INSTANCE::traits, values.configured())));
    }

    /** Whether the names of the indices contain a time, by a placeholder or by Kafka's transform for that. */
    private boolean indicesExpire() {
        return index().hasTime()
                || values.configured().entrySet().stream()
                        .anyMatch(option -> option.getKey().startsWith("transforms.")
                                && String.valueOf(option.getValue()).trim().endsWith("TimestampRouter"));
    }

    /** Returns the index for all records of a topic, as it is named before the transforms, if there is only one. */
    public Optional<String> fixedIndexOf(String topic) {
        IndexNames names = index();
        return new TransformedTopicNames(values.configured())
                .fixedNameOf(topic)
                .flatMap(names::forTopic)
                .or(names::forAllTopics);
    }

    /** Whether a number may go to a field that would change it. */
    public boolean acceptsRoundedNumbers() {
        return Risk.ROUNDED_NUMBERS.isAcceptedIn(values.configured());
    }

    /** The option that specifies the version source. */
    private String versionKey() {
        return values.text(DocumentOptions.VERSION_FROM).isEmpty()
                        && !values.text(DocumentOptions.VERSION_HEADER).isEmpty()
                ? DocumentOptions.VERSION_HEADER
                : DocumentOptions.VERSION_FROM;
    }

    public boolean acceptsShadowedFields() {
        return Risk.SHADOWED_FIELDS.isAcceptedIn(values.configured());
    }

    public Selector versionFrom() {
        String from = values.text(DocumentOptions.VERSION_FROM);
        if (!from.isEmpty()) {
            return Selector.parse(from);
        }
        String header = values.text(DocumentOptions.VERSION_HEADER);
        return header.isEmpty() ? Selector.parse("offset") : header(header);
    }

    private static Selector header(String header) {
        return Selector.parse("header.`" + header.replace("\\", "\\\\").replace("`", "\\`") + "`");
    }

    /**
     * Whether offsets are the versions of documents whose IDs could occur in several topics. Offsets of two topics
     * can't be compared.
     */
    public boolean comparesOffsets() {
        return hasOffsetsAsVersions()
                && !ignoresKey()
                && idFrom().stream().noneMatch(selector -> selector.root() == SelectorRoot.TOPIC);
    }

    /**
     * Whether IDs or versions consist of the offsets that the task reads in order, which a recreated topic would use
     * again.
     */
    public boolean dependsOnOffsets() {
        boolean ofOffsets = ignoresKey()
                || hasOffsetsAsVersions()
                || idFrom().stream().anyMatch(selector -> selector.root() == SelectorRoot.OFFSET);
        return ofOffsets && !redrives() && !purpose.isDetached();
    }

    /** Whether the connector's topics are dead letter queues. */
    public boolean redrives() {
        return values.getBoolean(RedriveOptions.REDRIVE);
    }

    public TooOldBehavior onTooOld() {
        return values.getChoice(TooOldBehavior.OPTION, TooOldBehavior.class);
    }

    public boolean hasOffsetsAsVersions() {
        return !target().writesOnce() && versionFrom().root() == SelectorRoot.OFFSET;
    }

    public VersionType versionType() {
        return target().writesOnce()
                ? VersionType.INTERNAL
                : values.getChoice(DocumentOptions.VERSION_TYPE, VersionType.class);
    }

    /**
     * Whether a delete wins against a write of its version. Two records never share an offset, and with
     * {@code external_gte} the later record wins.
     */
    public boolean deletesWinTies() {
        return versionType() == VersionType.EXTERNAL && !hasOffsetsAsVersions();
    }

    public Reaction onMissingVersion() {
        return values.getChoice(DocumentOptions.ON_MISSING_VERSION, Reaction.class);
    }

    public NullValues onNull() {
        return values.getChoice(DocumentOptions.ON_NULL, NullValues.class);
    }

    /** The condition under which a record with a value is a delete; empty if none is. */
    public Optional<TypeCondition> deleteWhen() {
        return values.isSet(DocumentOptions.DELETE_WHEN_IN)
                ? Optional.of(
                        TypeCondition.of(values, DocumentOptions.DELETE_WHEN_FROM, DocumentOptions.DELETE_WHEN_IN))
                : Optional.empty();
    }

    public DeleteTargetCheck deleteTargets() {
        return new DeleteTargetCheck(values.configured());
    }

    /** The selectors that determine which document a record replaces, by option. */
    public Map<String, List<Selector>> identifyingSelectors() {
        Map<String, List<Selector>> selectors = new LinkedHashMap<>();
        selectors.put(DocumentOptions.ID_FROM, ignoresKey() ? List.of() : idFrom());
        selectors.put(DocumentOptions.ROUTING_FROM, routingFrom().stream().toList());
        selectors.put(DocumentOptions.VERSION_FROM, List.of(versionFrom()));
        return selectors;
    }

    /** The field that marks a document as deleted; empty if deletes remove the document. */
    public Optional<String> softDeleteField() {
        return values.is(DocumentOptions.DELETE_MODE, "soft")
                ? Optional.of(values.text(DocumentOptions.SOFT_DELETE_FIELD))
                : Optional.empty();
    }

    public boolean compression() {
        return values.getBoolean(ConnectionOptions.COMPRESSION);
    }

    public BatchConfig batching() {
        return new BatchConfig(
                values.getInt(BatchOptions.BATCH_SIZE),
                values.getInt(BatchOptions.BULK_BYTES),
                values.getDuration(BatchOptions.LINGER));
    }

    public int bulksInFlight() {
        return values.getInt(BatchOptions.IN_FLIGHT);
    }

    public RetryConfig retry() {
        return RetryConfig.of(values);
    }

    /** How long records wait for an index that takes no writes; empty to wait forever. */
    public Optional<Duration> unavailableIndexTimeout() {
        return values.getTimeLimit(BatchOptions.UNAVAILABLE_INDEX_TIMEOUT);
    }

    /** Returns limits that grow with the size and the number of the requests in flight. */
    public Limits limits() {
        long bytes = (2L * bulksInFlight() + 1) * values.getInt(BatchOptions.BULK_BYTES);
        long fullRequests = (long) values.getInt(BatchOptions.BATCH_SIZE) * bulksInFlight();
        return Limits.of((int) Math.max(values.getInt(BatchOptions.BUFFERED), fullRequests), bytes);
    }
}
