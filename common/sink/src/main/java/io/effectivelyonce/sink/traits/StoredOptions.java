package io.effectivelyonce.sink.traits;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The options that determine a sink's IDs, keys, versions and target rows. A task stores them in the target before its
 * first write. Later tasks, validation and the CLI compare them with the current configuration, using the sink's
 * {@link EditRule}s, so that neither an edit nor a copied connector silently drops or duplicates events.
 *
 * <p>An option is compared only if it is both stored and {@linkplain SinkTraits#storedOptions in use}. It may change if
 * {@code previous.OPTION} has the stored value. The new value is then stored, so that setting confirms only that one
 * change, and is harmless in a copy of the file.
 *
 * <p>The stored string is ASCII without spaces, in the form of a URL's query:
 * {@code event.id.from=header.id&name=billing}. It contains no secret.
 */
public final class StoredOptions {
    public static final String NAME = "name";
    public static final String PREVIOUS = "previous.";

    /** Stands for an empty value in {@code previous.OPTION}, where an empty value would mean that it isn't set. */
    private static final String NONE = "none";

    /** Release 0.17.0 stored a hash of all options under this key. It is removed, because it covers secrets. */
    private static final String HASH = "effect";

    /**
     * Keeps one text for each topic of a consumer name. Each call is a transaction of its own.
     *
     * @param <X> a further exception by which the sink reports a failure of the database
     */
    public interface Store<X extends Exception> {
        Optional<String> read(String topic) throws SQLException, X;

        /** Stores the text, unless another task has changed what {@link #read} has found. */
        void replace(String topic, Optional<String> found, String text) throws SQLException, X;

        /** Returns false only if no record of the topic has had an outcome; see {@link #ofUnreadTopic}. */
        default boolean hasRead(String topic) throws SQLException, X {
            return true;
        }
    }

    /**
     * A harmful change that the configuration doesn't accept.
     *
     * @param earlier the stored value, in the form that {@code previous.OPTION} takes
     * @param finding says what has changed, and ends where the line that accepts the change follows
     */
    public record Change(String option, String earlier, String finding) {}

    private final Function<Map<String, String>, SinkTraits> parser;
    private final Map<String, String> configured;
    private final SinkTraits traits;

    /** @param parser returns what a configuration of this sink means */
    public StoredOptions(Function<Map<String, String>, SinkTraits> parser, Map<String, String> configured) {
        this.parser = parser;
        this.configured = configured;
        this.traits = parser.apply(configured);
    }

    /** Adds the options that accept a change of the name, of the decoding, and of these options of the sink. */
    public static void define(OptionGroup group, String... options) {
        group.text(
                PREVIOUS + NAME,
                Importance.LOW,
                "After a rename, set this to the connector's old names, separated by semicolons. This confirms the"
                        + " rename and lets the CLI find earlier decisions.");
        Stream.concat(Stream.of(options), Decoding.OPTIONS.stream())
                .forEach(option -> group.text(
                        PREVIOUS + option,
                        Importance.LOW,
                        "Confirms a change to " + option + ". Copy the value from the error message."));
    }

    /** Returns the values in the text of a {@code previous.OPTION}. */
    public static List<String> earlierValues(String text) {
        return Stream.of(text.split(";"))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Returns the value that a stored text has for an option. */
    public static Optional<String> valueIn(String text, String option) {
        return Optional.ofNullable(parse(text).get(option));
    }

    /** Returns whether a stored text, or a part of one, has the hash of all options. */
    public static boolean containsHash(String text) {
        return text.startsWith(HASH + "=") || text.contains("&" + HASH + "=");
    }

    /**
     * Returns the part of a stored text that binds a sink before its first record has an outcome. A first write that
     * fails for a wrong table or key has left nothing behind, so its correction needs no confirmation.
     */
    public static String ofUnreadTopic(String text) {
        return Stream.of(text.split("&"))
                .filter(option -> option.matches("(name|[a-z.]+\\.from)=.*"))
                .collect(Collectors.joining("&"));
    }

    /** Returns the connector's name, followed by its earlier names, the latest first. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        earlierValues(traits.text(PREVIOUS + NAME)).forEach(name -> names.add(0, name));
        names.add(0, traits.text(NAME));
        return names;
    }

    /** Stores the present options for the topic, or returns why the task must fail before it writes the topic. */
    public <X extends Exception> Optional<String> check(Store<X> store, String topic) throws SQLException, X {
        Optional<String> found = store.read(topic);
        List<Change> changes = changes(topic, found.orElse(""));
        if (!changes.isEmpty() && !store.hasRead(topic)) {
            changes = changes(topic, ofUnreadTopic(found.orElse("")));
        }
        String wanted = updated(topic, found.orElse(""));
        if (changes.isEmpty() && !found.equals(Optional.of(wanted))) {
            store.replace(topic, found, wanted);
            // Another connector may have been first.
            changes = changes(topic, store.read(topic).orElse(""));
        }
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("\n", problems(changes).values()));
    }

    /** Returns the changes in those of the stored strings whose topics the connector reads. */
    public List<Change> changes(Map<String, String> textsByTopic) {
        TransformedTopicNames topics = new TransformedTopicNames(configured);
        return new TreeMap<>(textsByTopic)
                .entrySet().stream()
                        .filter(text -> topics.isSubscribed(text.getKey()))
                        .flatMap(text -> changes(text.getKey(), text.getValue()).stream())
                        .toList();
    }

    /** Returns the changes in the text that is stored for a subject, which is a topic or an index. */
    public List<Change> changes(String subject, String text) {
        Map<String, String> stored = parse(text);
        Map<String, String> present = present(subject);
        if (stored.containsKey(HASH)) {
            // Such a string may still have an option that was removed long ago.
            present.values().removeIf(String::isEmpty);
        }
        Map<String, String> edited = new TreeMap<>(stored);
        edited.entrySet()
                .removeIf(option -> !present.containsKey(option.getKey())
                        || isSame(option.getKey(), option.getValue(), present.get(option.getKey()))
                        || isAccepted(option.getKey(), option.getValue()));
        if (edited.isEmpty()) {
            return List.of();
        }
        Map<String, Harm> harms = harms(edited);
        List<Change> changes = new ArrayList<>();
        edited.forEach((option, value) -> {
            String earlier = value.isEmpty() ? NONE : value;
            if (option.equals(NAME)) {
                changes.add(new Change(option, earlier, ofConnector(subject, earlier)));
            } else if (harms.containsKey(option)) {
                String now = present.get(option).isEmpty() ? NONE : present.get(option);
                changes.add(new Change(
                        option,
                        earlier,
                        option + " has changed from " + earlier + " to " + now + " for " + subject + ": "
                                + harms.get(option).consequence + ". Restore the option, or follow "
                                + harms.get(option).section.link + " and confirm the change with"));
            }
        });
        return changes;
    }

    /** Returns a message for each changed option, under the name of the option that would accept the change. */
    public Map<String, String> problems(List<Change> changes) {
        Map<String, String> problems = new TreeMap<>();
        changes.stream().collect(Collectors.groupingBy(Change::option)).forEach((option, ofOption) -> {
            // Topics can have different stored values, and an idle topic can still need an earlier line.
            Set<String> values = new LinkedHashSet<>(earlierValues(traits.text(PREVIOUS + option)));
            ofOption.forEach(change -> values.add(change.earlier()));
            problems.put(
                    PREVIOUS + option,
                    PrintableText.of(ofOption.get(0).finding()) + "\n"
                            + PrintableText.of(PREVIOUS + option + "=" + String.join(";", values)));
        });
        return problems;
    }

    /** Returns the text to store. It keeps the options that are out of use, because they may be used again. */
    public String updated(String subject, String text) {
        Map<String, String> options = parse(text);
        options.remove(HASH);
        options.putAll(present(subject));
        return options.entrySet().stream()
                .map(option -> option.getKey() + "=" + URLEncoder.encode(option.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    private Map<String, String> present(String topic) {
        Map<String, String> present = Decoding.of(configured, traits.identitySelectors());
        traits.storedOptions().forEach(option -> present.put(option, traits.storedValue(option, topic)));
        // Validation may be given no name.
        present.remove(NAME, "");
        return present;
    }

    /** A table's name is stored as a format if a transform hides it, and can't be compared with a resolved name. */
    private boolean isSame(String option, String stored, String present) {
        boolean isTable = traits.targetNames()
                .filter(names -> names.options().contains(option))
                .isPresent();
        return SinkTraits.meaningOf(option, stored).equals(present)
                || (isTable && stored.contains("${") != present.contains("${"));
    }

    private boolean isAccepted(String option, String stored) {
        String previous = traits.text(PREVIOUS + option);
        String earlier = SinkTraits.meaningOf(option, stored.isEmpty() ? NONE : stored);
        return Stream.concat(Stream.of(previous), earlierValues(previous).stream())
                .map(value -> SinkTraits.meaningOf(option, Decoding.meaningOf(option, value)))
                .anyMatch(earlier::equals);
    }

    /** Restores the earlier configuration from the stored values, and applies its rules to the present one. */
    private Map<String, Harm> harms(Map<String, String> edited) {
        Map<String, String> before = new HashMap<>(configured);
        before.putAll(edited);
        boolean keepsTargets = traits.targetNames().stream()
                .flatMap(names -> names.options().stream())
                .noneMatch(edited::containsKey);
        Map<String, Harm> harms = new HashMap<>();
        Decoding.OPTIONS.forEach(option -> harms.put(option, Harm.OTHER_DECODING));
        for (EditRule rule : parser.apply(before).editRules(traits, keepsTargets)) {
            rule.harmfulOptions(edited::containsKey).forEach(option -> harms.put(option, rule.harm()));
        }
        return harms;
    }

    private String ofConnector(String topic, String first) {
        String consumerOption = traits.idTable().orElseThrow().consumerOption();
        return "The connector " + first + " has read the topic " + topic + " under the consumer name "
                + traits.text(consumerOption) + ", so each event would be applied by only one of the two. If this"
                + " connector is an additional sink, give it its own " + consumerOption
                + ", under which it detects none"
                + " of the events that it has applied so far. If it replaces " + first + ", or if " + first
                + " was its copy and now has another consumer name, add";
    }

    private static Map<String, String> parse(String text) {
        Map<String, String> options = new TreeMap<>();
        for (String option : text.split("&", -1)) {
            String[] parts = option.split("=", 2);
            if (parts.length == 2) {
                options.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
            }
        }
        return options;
    }
}
