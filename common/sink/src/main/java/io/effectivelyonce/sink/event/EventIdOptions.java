package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.selector.ForeignPlaceholders;
import io.effectivelyonce.sink.selector.Selector;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options for event IDs, in the sinks that deduplicate events by their IDs. */
public final class EventIdOptions {
    public static final String FROM = "event.id.from";
    public static final String TYPE = "event.id.type";
    private static final String ON_MISSING = "behavior.on.missing.id";
    private static final String DEFAULT_FROM = "header.id";

    private EventIdOptions() {}

    /**
     * Adds the options.
     *
     * @param selectors accepts the selectors that the sink allows for IDs
     */
    public static void define(OptionGroup group, ConfigDef.Validator selectors) {
        group.add(
                FROM,
                ConfigDef.Type.LIST,
                DEFAULT_FROM,
                selectors,
                Importance.HIGH,
                "The selector for the event ID, such as value.eventId. Several selectors form a composite ID. If IDs"
                        + " are unique only within a topic, add topic. For events without IDs, use"
                        + " topic,partition,offset, but only if the topic is never recreated or moved to another"
                        + " cluster.");
        group.choice(
                TYPE,
                EventIdType.UUID,
                Importance.MEDIUM,
                "The event ID format. uuid: a UUID in any common notation; other values are invalid, and a composite"
                        + " ID is hashed to a UUID. text: any string of up to 1024 bytes, used unchanged.");
        group.choice(
                ON_MISSING,
                Reaction.REJECT,
                Importance.MEDIUM,
                "How to handle a record that lacks a required event ID. reject: the record is invalid. fail: the task"
                        + " fails.");
    }

    /** An empty list of selectors counts as not set, because without a selector all events would have the same ID. */
    public static EventIdExtractor extractor(OptionValues values) {
        List<String> selectors = values.isSet(FROM) ? values.getList(FROM) : List.of(DEFAULT_FROM);
        return new EventIdExtractor(
                selectors.stream().map(Selector::parse).toList(), values.getChoice(TYPE, EventIdType.class));
    }

    public static Reaction onMissingId(OptionValues values) {
        return values.getChoice(ON_MISSING, Reaction.class);
    }

    /**
     * Requires the consumer name of a sink that records event IDs. The connector's name is no safe default, because a
     * renamed connector would find none of its IDs.
     */
    public static void requireConsumer(OptionValues values, OptionRules rules, String key) {
        if (values.isSet(key)) {
            return;
        }
        String missing = key + " is missing. It must be the name under which these events were applied so far."
                + " Otherwise they are applied again. ";
        if (RedriveOptions.isEnabled(values.configured())) {
            rules.report(key, missing + "Set it to the consumer name of the sink that rejected them");
            return;
        }
        String name = values.optional("name").orElse("NAME");
        rules.report(
                key,
                missing + "That is the connector's name, unless it was renamed: " + key + "=" + PrintableText.of(name));
    }

    /** Warns of a placeholder in an option that sets IDs apart, such as a consumer name, because it isn't replaced. */
    public static Optional<String> placeholderWarning(OptionValues values, String key) {
        return values.text(key).contains("${") || ForeignPlaceholders.TEXT.occurIn(values.text(key))
                ? Optional.of(key + " takes no placeholders and is the same for all records, so events with equal IDs"
                        + " count as duplicates. If IDs are unique only within a topic or a tenant, add its selector"
                        + " to "
                        + FROM)
                : Optional.empty();
    }
}
