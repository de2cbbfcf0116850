package io.effectivelyonce.elasticsearch.config;

import static io.effectivelyonce.elasticsearch.config.DocumentOptions.DELETE_MODE;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.DELETE_WHEN_IN;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.ID_FROM;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.INDEX;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.KEY_IGNORE;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.ON_NULL;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.ROUTING_FROM;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.SOFT_DELETE_FIELD;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.TOPIC_MAP;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.VERSION_FROM;
import static io.effectivelyonce.elasticsearch.config.DocumentOptions.VERSION_HEADER;
import static io.effectivelyonce.elasticsearch.config.WriteOnceOptions.DATASET;
import static io.effectivelyonce.elasticsearch.config.WriteOnceOptions.METHOD;
import static io.effectivelyonce.elasticsearch.config.WriteOnceOptions.NAMESPACE;
import static io.effectivelyonce.elasticsearch.config.WriteOnceOptions.TYPE;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.traits.EditRule;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.IdTable;
import io.effectivelyonce.sink.traits.ServerAddress;
import io.effectivelyonce.sink.traits.SinkTraits;
import io.effectivelyonce.sink.traits.TargetNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Interprets an Elasticsearch sink configuration for code that is shared by all sinks. */
final class ElasticsearchTraits extends SinkTraits {
    private static final List<String> TARGET_OPTIONS = List.of(INDEX, TOPIC_MAP, TYPE, DATASET, NAMESPACE);

    /** Each of these selectors has another value for each event of a key. */
    private static final List<String> OF_ONE_EVENT = List.of("offset", "timestamp", "header.id");

    private final boolean writesOnce = WriteOnceOptions.target(values).writesOnce();
    private final boolean ignoresKey = values.getBoolean(KEY_IGNORE);
    private final boolean deletes = values.is(ON_NULL, "delete") || values.isSet(DELETE_WHEN_IN);
    private final boolean deletesSoftly = deletes && values.is(DELETE_MODE, "soft");

    ElasticsearchTraits(OptionValues values) {
        super(values);
    }

    @Override
    public String text(String option) {
        if (!option.equals(VERSION_FROM) || values.isSet(VERSION_FROM) || writesOnce) {
            return super.text(option);
        }
        String header = values.text(VERSION_HEADER);
        return header.isEmpty() ? "offset" : "header." + (header.contains(".") ? "`" + header + "`" : header);
    }

    @Override
    public Optional<IdTable> idTable() {
        return Optional.empty();
    }

    @Override
    public boolean readsHeaders() {
        return super.readsHeaders() || values.isSet(VERSION_HEADER);
    }

    @Override
    public boolean needsEveryEvent() {
        return writesOnce
                || ignoresKey
                || values.getList(ID_FROM).stream()
                        .map(id -> id.toLowerCase(Locale.ROOT))
                        .anyMatch(OF_ONE_EVENT::contains);
    }

    @Override
    public boolean reliesOnOffsets() {
        return super.reliesOnOffsets() || ignoresKey || values.getList(ID_FROM).contains("offset");
    }

    @Override
    public boolean deletes() {
        return deletes;
    }

    @Override
    public Optional<String> versionSource() {
        return writesOnce ? Optional.empty() : Optional.of(text(VERSION_FROM));
    }

    @Override
    public ServerAddress address() {
        return new ServerAddress(ServerAddress.hostsIn(text(ConnectionOptions.URL)), "", "");
    }

    @Override
    public List<String> addressOptions() {
        return List.of(ConnectionOptions.URL);
    }

    @Override
    public Optional<TargetNames> targetNames() {
        String format = WriteOnceOptions.dataStreamName(values).orElse(text(INDEX));
        List<String> mapped = RawOptions.split(text(TOPIC_MAP).replaceAll(":[^,]*", ""));
        return Optional.of(new TargetNames(TARGET_OPTIONS, format, mapped, this::indexOf));
    }

    private Optional<List<String>> indexOf(String topic) {
        return new IndexNames(values).forTopic(topic).map(List::of);
    }

    /** The source of the versions is stored once for the whole index, because all its writers must share it. */
    @Override
    protected List<String> storedOptions() {
        List<String> options = new ArrayList<>(List.of(ID_FROM, KEY_IGNORE, ROUTING_FROM, METHOD));
        if (deletes) {
            options.add(DELETE_MODE);
        }
        if (deletesSoftly) {
            options.add(SOFT_DELETE_FIELD);
        }
        return options;
    }

    @Override
    protected List<String> identitySelectors() {
        List<String> selectors = new ArrayList<>(ignoresKey ? List.of() : values.getList(ID_FROM));
        values.optional(ROUTING_FROM).ifPresent(selectors::add);
        return selectors;
    }

    /** A new index has no documents yet, so most edits are harmful only if the sink keeps its indices. */
    @Override
    public List<EditRule> editRules(SinkTraits edited, boolean keepsTargets) {
        ElasticsearchTraits later = (ElasticsearchTraits) edited;
        boolean otherMethod = writesOnce != later.writesOnce;
        // The ID of a document that is written once is the ID of its event.
        Harm ofOtherIds = writesOnce ? Harm.OTHER_IDS : Harm.OTHER_KEY;
        return List.of(
                new EditRule(Harm.OTHER_VERSIONS, () -> keepsTargets && !writesOnce && !later.writesOnce, VERSION_FROM),
                new EditRule(Harm.OTHER_WRITE_METHOD, () -> keepsTargets && otherMethod && !ignoresKey, METHOD),
                new EditRule(Harm.OTHER_INDEX, () -> !keepsTargets, TARGET_OPTIONS),
                new EditRule(ofOtherIds, () -> keepsTargets, ID_FROM, KEY_IGNORE, ROUTING_FROM),
                new EditRule(Harm.OTHER_DELETES, () -> deletesSoftly, DELETE_MODE),
                new EditRule(Harm.OTHER_DELETES, () -> deletesSoftly && later.deletesSoftly, SOFT_DELETE_FIELD));
    }
}
