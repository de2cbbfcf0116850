package io.effectivelyonce.sink.traits;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorSyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;

/**
 * Interprets one configuration of a sink. No method contacts a server. The configuration may be invalid, and its
 * references may be unresolved. Results may contain secrets.
 */
public abstract class SinkTraits {
    /** Finds a header's selector in a list of selectors, in an SQL parameter or in a placeholder. */
    private static final Pattern HEADER_SELECTOR = Pattern.compile("(^|[,:{#^&])\\s*header\\.");

    protected final OptionValues values;

    protected SinkTraits(OptionValues values) {
        this.values = values;
    }

    /** Returns the value of an option, or what the sink uses if the option isn't set. */
    public String text(String option) {
        boolean namesConsumer = idTable().map(IdTable::consumerOption).equals(Optional.of(option));
        return values.text(namesConsumer && !values.isSet(option) ? "name" : option);
    }

    /** Returns a string that is equal for all spellings of the option's value. */
    public String meaning(String option) {
        if (option.equals(EventFilter.IN)) {
            return sorted(option);
        }
        return meaningOf(option, text(option));
    }

    static String meaningOf(String option, String value) {
        return option.endsWith(".from") ? canonical(value) : value;
    }

    protected final String sorted(String listOption) {
        return values.getList(listOption).stream().sorted().collect(Collectors.joining(","));
    }

    private static String canonical(String selectors) {
        try {
            return RawOptions.split(selectors).stream()
                    .map(each -> Selector.parse(each).canonical())
                    .collect(Collectors.joining(","));
        } catch (SelectorSyntaxException e) {
            return selectors;
        }
    }

    /** Returns the options of the table in which the sink records the IDs of events, if it has one. */
    public abstract Optional<IdTable> idTable();

    /**
     * Returns whether the sink or its endpoint deduplicates a repeated event by {@code event.id.from}.
     *
     * @throws org.apache.kafka.common.config.ConfigException if that depends on a file that can't be read here
     */
    public final boolean comparesIds() {
        return idTable().isPresent() || sendsKeys();
    }

    /** Returns whether an option, or a default that is in effect, selects a header of the record. */
    public boolean readsHeaders() {
        return readsDefaultId()
                || values.configured().keySet().stream()
                        .filter(option -> !Misspellings.belongsToConnect(option))
                        .anyMatch(this::selectsHeader);
    }

    protected boolean selectsHeader(String option) {
        if (option.endsWith(EventFilter.IN)) {
            return values.isSet(option) && !values.isSet(option.replace(EventFilter.IN, EventFilter.FROM));
        }
        return HEADER_SELECTOR.matcher(values.text(option)).find();
    }

    private boolean readsDefaultId() {
        try {
            return values.definedKeys().contains(EventIdOptions.FROM)
                    && !values.isSet(EventIdOptions.FROM)
                    && (values.configured().values().stream().anyMatch(text -> text.contains("event.id"))
                            || comparesIds());
        } catch (ConfigException e) {
            return false; // Validation reports the unreadable file under its own option.
        }
    }

    /** Returns whether the sink sends an idempotency key to its endpoint. It can fail as {@link #comparesIds} does. */
    public boolean sendsKeys() {
        return false;
    }

    /**
     * Returns the options by which a later configuration of the same sink gets an idempotency key that this one's
     * requests have lacked. It can fail as {@link #comparesIds} does.
     */
    public List<String> optionsThatAddKey(SinkTraits edited) {
        return List.of();
    }

    /**
     * Returns false if the sink only overwrites or deletes a row, a document or a resource. The options don't show
     * whether a field that identifies the row equals the record's key, so that is taken for granted.
     */
    public abstract boolean needsEveryEvent();

    /** Returns the selector of the versions that the sink stores, if it stores any. */
    public Optional<String> versionSource() {
        return Optional.empty();
    }

    /** Returns whether records can delete rows or documents, other than by the user's own statements. */
    public boolean deletes() {
        return false;
    }

    public final boolean hasVersions() {
        return versionSource().isPresent();
    }

    /** An event that is published again gets a new offset and timestamp, but keeps a version from its producer. */
    public final boolean hasVersionsOfProducer() {
        return hasVersions()
                && !List.of("offset", "timestamp").contains(versionSource().orElseThrow());
    }

    /** Returns whether an ID or a version comes from the offset, which is new for an event that is published again. */
    public boolean reliesOnOffsets() {
        return hasOffsetsAsVersions() || hasOffsetsAsEventIds();
    }

    /** Returns whether a task may have failed because a new event has the offset of an earlier one. */
    public boolean mayStopAtReusedOffset() {
        return reliesOnOffsets();
    }

    public final boolean hasOffsetsAsVersions() {
        return versionSource().equals(Optional.of("offset"));
    }

    public final boolean hasOffsetsAsEventIds() {
        return RawOptions.list(values.configured(), EventIdOptions.FROM).contains("offset");
    }

    /** Returns the server on which the sink stores something. */
    public abstract ServerAddress address();

    public abstract List<String> addressOptions();

    /** Returns how topics become tables or indices; empty for a sink that runs statements or sends something. */
    public Optional<TargetNames> targetNames() {
        return Optional.empty();
    }

    /**
     * Returns the options that determine this configuration's IDs, keys, versions or rows; see {@link StoredOptions}.
     */
    protected abstract List<String> storedOptions();

    /** Returns the form in which one of the {@link #storedOptions} is stored for a topic. */
    protected String storedValue(String option, String topic) {
        return meaning(option);
    }

    /**
     * Returns the selectors of the IDs and keys that depend on a converter. A single UUID doesn't, because it is either
     * parsed to the same ID or invalid.
     */
    protected List<String> identitySelectors() {
        List<String> ids = idTable().isPresent() ? values.getList(EventIdOptions.FROM) : List.of();
        return ids.size() == 1 && values.is(EventIdOptions.TYPE, "uuid") ? List.of() : ids;
    }

    /**
     * Returns the rules for replacing this configuration. A protection that it doesn't have can't be lost, so adding
     * one is usually harmless.
     *
     * @param edited the later configuration, which must be one of the same sink
     * @param keepsTargets whether each topic is known to keep its table or index
     */
    public abstract List<EditRule> editRules(SinkTraits edited, boolean keepsTargets);
}
