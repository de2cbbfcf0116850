package io.effectivelyonce.source.config;

import io.effectivelyonce.core.config.RawOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of the connector's transforms. The source can't load it, so it recognises only outbox-smt and Kafka's own
 * transforms and predicates, by their names.
 *
 * @param name the key under which it is configured, such as {@code transforms.outbox}
 * @param predicate the options of its predicate; empty if it has none
 */
public record Transform(String name, Map<String, String> options, Map<String, String> predicate) {
    /** Kafka's transforms that can neither make an event of a change event nor decode a payload. */
    private static final Pattern KEEPS_CONTENT = Pattern.compile("Filter|RegexRouter|TimestampRouter|InsertHeader"
            + "|DropHeaders|ValueToKey|\\w+\\$Key"
            + "|(HeaderFrom|HoistField|InsertField|MaskField|ReplaceField|TimestampConverter)\\$Value");

    /** Whether Connect applies a transform to a record. */
    enum Applies {
        YES,
        NO,
        UNKNOWN
    }

    static List<Transform> allOf(Map<String, String> props) {
        return RawOptions.list(props, "transforms").stream()
                .map(alias -> {
                    Map<String, String> options = under(props, "transforms." + alias + ".");
                    String predicate = "predicates." + RawOptions.text(options, "predicate") + ".";
                    return new Transform("transforms." + alias, options, under(props, predicate));
                })
                .toList();
    }

    private static Map<String, String> under(Map<String, String> props, String prefix) {
        Map<String, String> options = new HashMap<>();
        props.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .forEach(key -> options.put(key.substring(prefix.length()), RawOptions.text(props, key)));
        return options;
    }

    /** The class, without the package if it is one of Kafka's. */
    private static String typeIn(Map<String, String> options) {
        return RawOptions.text(options, "type")
                .replaceFirst("^org\\.apache\\.kafka\\.connect\\.transforms\\.(predicates\\.)?", "");
    }

    /** A team's own class of the same simple name has other options, and so is unknown. */
    boolean isRouter() {
        return typeIn(options).matches("(io\\.effectivelyonce\\.outbox\\.)?OutboxEventRouter");
    }

    boolean isFilter() {
        return typeIn(options).equals("Filter");
    }

    /** Whether the source can't tell what the transform makes of a record. */
    boolean isUnknown() {
        return !isRouter() && !KEEPS_CONTENT.matcher(typeIn(options)).matches();
    }

    /** Whether the transform may replace a value that is a struct with text. Of Kafka's, only ExtractField can. */
    boolean mayUnwrapValue() {
        return isUnknown() && !typeIn(options).matches("(Cast|Flatten|SetSchemaMetadata)\\$Value");
    }

    /**
     * Evaluates the predicate for a change event of the source, which has a value and no headers.
     *
     * @param topic its topic after the earlier transforms; empty if that is unknown
     * @param earlier the transforms that may have had the record
     */
    Applies appliesTo(Optional<String> topic, List<Transform> earlier) {
        if (predicate.isEmpty()) {
            return Applies.YES;
        }
        Optional<Boolean> holds = switch (typeIn(predicate)) {
            case "TopicNameMatches" ->
                topic.flatMap(text -> matcher(predicate, "pattern", text)).map(Matcher::matches);
            case "RecordIsTombstone" ->
                earlier.stream().noneMatch(Transform::isUnknown) ? Optional.of(false) : Optional.empty();
            case "HasHeaderKey" -> earlier.isEmpty() ? Optional.of(false) : Optional.empty();
            default -> Optional.empty();
        };
        if (holds.isEmpty()) {
            return Applies.UNKNOWN;
        }
        return holds.get() == Boolean.parseBoolean(options.get("negate")) ? Applies.NO : Applies.YES;
    }

    /** The topic that the transform assigns to a record of this topic; empty if that is unknown. */
    Optional<String> topicAfter(String topic) {
        if (!typeIn(options).equals("RegexRouter")) {
            return isUnknown() || typeIn(options).equals("TimestampRouter") ? Optional.empty() : Optional.of(topic);
        }
        try {
            return matcher(options, "regex", topic)
                    .map(found ->
                            found.matches() ? found.replaceFirst(RawOptions.text(options, "replacement")) : topic);
        } catch (IllegalArgumentException | IndexOutOfBoundsException failsTheTransformToo) {
            return Optional.empty();
        }
    }

    private static Optional<Matcher> matcher(Map<String, String> options, String option, String topic) {
        try {
            return Optional.of(Pattern.compile(RawOptions.text(options, option)).matcher(topic));
        } catch (IllegalArgumentException refusedByConnect) {
            return Optional.empty();
        }
    }

    /** Leaves out the options, which may contain secrets. */
    @Override
    public String toString() {
        return name;
    }
}
