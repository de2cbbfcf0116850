package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.outbox.header.CloudEventsHeaders;
import io.effectivelyonce.outbox.header.ConstantHeaders;
import io.effectivelyonce.outbox.header.EventHeaders;
import io.effectivelyonce.outbox.header.SourceHeaders;
import io.effectivelyonce.outbox.header.TraceContextHeaders;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import io.effectivelyonce.outbox.row.MissingColumnBehavior;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Rejects a header that has the same name as another header of the event, because consumers couldn't distinguish them.
 */
public final class HeaderNameValidator {
    private static final List<String> ALL = List.of(
            OutboxOptions.PLACEMENT,
            OutboxOptions.ID_HEADER,
            OutboxOptions.TYPE_HEADER,
            OutboxOptions.VERSION_HEADER,
            OutboxOptions.CONSTANT_HEADERS,
            OutboxOptions.SOURCE_HEADERS,
            OutboxOptions.CLOUDEVENTS_SOURCE,
            OutboxOptions.TRACE_CONTEXT);

    private HeaderNameValidator() {}

    /**
     * Returns a validator for an option that adds headers, whose value the given validator checks without the other
     * options.
     */
    static ConfigDef.Validator of(ConfigDef.Validator form) {
        return new CrossOptionValidator("names that no other header of the event has", form);
    }

    /** A validator for an option whose value is a header's name. */
    static ConfigDef.Validator ofName() {
        return of((key, value) -> {
            if (value instanceof String name && name.isEmpty()) {
                throw new ConfigException(
                        key, value, "the name can't be empty; remove the option if you don't need the header");
            }
        });
    }

    /**
     * As in EventRouter, placed columns may share a name with each other, so a conflict with one of them is reported on
     * the other option.
     */
    static void check(Map<String, ?> parsed, OptionRules rules) {
        ALL.stream()
                .filter(key -> !key.equals(OutboxOptions.PLACEMENT))
                .forEach(key -> refuseTaken(key, parsed, rules));
    }

    private static void refuseTaken(String key, Map<String, ?> parsed, OptionRules rules) {
        Set<String> taken = new HashSet<>(Set.of(EventHeaders.ID));
        ALL.stream().filter(other -> !other.equals(key)).forEach(other -> taken.addAll(headers(other, parsed)));
        for (String name : headers(key, parsed)) {
            if (!taken.add(name)) {
                rules.report(key, "'" + name + "' is the name of another header");
            }
        }
    }

    /** The names of all headers that an event gets under these options. */
    public static Set<String> all(Map<String, ?> parsed) {
        Set<String> names = new HashSet<>(Set.of(EventHeaders.ID));
        ALL.forEach(key -> names.addAll(headers(key, parsed)));
        return names;
    }

    /** The names of the headers that the option adds. */
    private static List<String> headers(String key, Map<String, ?> parsed) {
        Object value = parsed.get(key);
        if (value == null) {
            return List.of();
        }
        try {
            return switch (key) {
                case OutboxOptions.CLOUDEVENTS_SOURCE -> CloudEventsHeaders.NAMES;
                case OutboxOptions.TRACE_CONTEXT -> TraceContextHeaders.NAMES;
                case OutboxOptions.PLACEMENT -> placed((List<?>) value);
                case OutboxOptions.CONSTANT_HEADERS ->
                    ConstantHeaders.parse(key, (List<?>) value).names();
                case OutboxOptions.SOURCE_HEADERS ->
                    SourceHeaders.parse(key, (List<?>) value, MissingColumnBehavior.ERROR)
                            .names();
                case OutboxOptions.VERSION_HEADER ->
                    parsed.get(OutboxOptions.EVENT_VERSION) == null ? List.of() : List.of(value.toString());
                default -> List.of(value.toString());
            };
        } catch (ConfigException reportedUnderItsOwnKey) {
            return List.of();
        }
    }

    private static List<String> placed(List<?> items) {
        return ColumnPlacement.parse(OutboxOptions.PLACEMENT, items).stream()
                .filter(placement -> placement.place() == ColumnPlacement.Place.HEADER)
                .map(ColumnPlacement::alias)
                .toList();
    }
}
