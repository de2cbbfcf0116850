package io.effectivelyonce.sink.traits;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The options under which a consumer name has read a topic: the name of its connector, and the sources of its ids and
 * versions. A sink stores them before it first writes a record of the topic, and compares them once in every task, so
 * that neither a copied connector nor an edit drops or doubles events unnoticed.
 *
 * <p>An option may change if {@code previous.OPTION} has the stored value. The new value is then stored, so the line
 * accepts only that one change, and is harmless in a copy of the file.
 *
 * <p>The stored text is ASCII without spaces, in the form of a URL's query:
 * {@code effect=5d1c03aa&event.id.from=header.id&name=billing}. The {@code effect} is a hash of the options that say
 * what the connector does. Under another name, a connector with the same hash does the same with each event, so it may
 * run.
 */
public final class StoredOptions {
    public static final String NAME = "name";

    private static final String PREVIOUS = "previous.";
    private static final String EFFECT = "effect";

    /**
     * Matches the options that a renamed connector may well have changed, those with Connect's secrets, and passwords,
     * which could be guessed from the hash. Other secrets count, because an address, a header or a token may be all
     * that tells two receivers apart.
     */
    private static final Pattern WITHOUT_EFFECT = Pattern.compile(
            "name|topics(\\.regex)?|(previous|tasks?|errors|consumer|producer|admin|(key|value|header)\\.converter)\\..*"
                    + "|(?i:.*password\\d?)");

    /**
     * Keeps one text for each topic of a consumer name. Each call is a transaction of its own.
     *
     * @param <X> a further exception by which the sink reports a failure of the database
     */
    public interface Store<X extends Exception> {
        Optional<String> read(String topic) throws SQLException, X;

        /** Stores the text, unless another task has changed what {@link #read} has found. */
        void replace(String topic, Optional<String> found, String text) throws SQLException, X;
    }

    private final OptionValues values;
    private final String consumerOption;
    private final String consumer;
    private final Map<String, String> present = new TreeMap<>();

    /** @param options the options to store; one without a value is neither stored nor compared */
    public StoredOptions(OptionValues values, String consumerOption, List<String> options) {
        this.values = values;
        this.consumerOption = consumerOption;
        this.consumer = values.optional(consumerOption).orElse(values.text(NAME));
        options.forEach(option -> values.optional(option).ifPresent(value -> present.put(option, value)));
        if (present.containsKey(NAME)) {
            present.put(EFFECT, effect(values));
        }
    }

    /** Adds the option that accepts a change, for each of these options. */
    public static void define(OptionGroup group, List<String> options) {
        for (String option : options) {
            group.text(
                    PREVIOUS + option,
                    Importance.LOW,
                    "The earlier value of " + option + ", by which you accept its change. A task that needs it stops,"
                            + " and prints the value.");
        }
    }

    private static String effect(OptionValues values) {
        Map<String, String> options = new TreeMap<>(values.configured());
        options.keySet().removeIf(WITHOUT_EFFECT.asMatchPredicate());
        return Integer.toHexString(format(options).hashCode());
    }

    /** Stores the present options for the topic, or returns why the task must stop before it writes the topic. */
    public <X extends Exception> Optional<String> check(Store<X> store, String topic) throws SQLException, X {
        Optional<String> found = store.read(topic);
        Map<String, String> stored = parse(found);
        if (!conflicts(stored).isEmpty()) {
            return refusal(topic, stored);
        }
        String wanted = format(updated(stored));
        if (found.equals(Optional.of(wanted))) {
            return Optional.empty();
        }
        store.replace(topic, found, wanted);
        // Another connector may have been first.
        return refusal(topic, parse(store.read(topic)));
    }

    /** Returns the value that a stored text has for an option. */
    public static Optional<String> valueIn(String text, String option) {
        return Optional.ofNullable(parse(Optional.of(text)).get(option));
    }

    private List<String> conflicts(Map<String, String> stored) {
        return present.keySet().stream()
                .filter(option -> !option.equals(EFFECT) && isUnacceptedChange(option, stored))
                .filter(option -> !option.equals(NAME) || !present.get(EFFECT).equals(stored.get(EFFECT)))
                .toList();
    }

    private boolean isUnacceptedChange(String option, Map<String, String> stored) {
        if (!stored.containsKey(option)) {
            return false;
        }
        String earlier = SinkTraits.meaningOf(option, stored.get(option));
        return !earlier.equals(SinkTraits.meaningOf(option, present.get(option)))
                && !earlier.equals(SinkTraits.meaningOf(option, values.text(PREVIOUS + option)));
    }

    /** A connector that merely does the same as the first one doesn't take its place, because it may be a copy. */
    private Map<String, String> updated(Map<String, String> stored) {
        Map<String, String> updated = new TreeMap<>(stored);
        if (!present.containsKey(NAME) || !isUnacceptedChange(NAME, stored)) {
            updated.putAll(present);
        }
        return updated;
    }

    private Optional<String> refusal(String topic, Map<String, String> stored) {
        List<String> sentences = new ArrayList<>();
        for (String option : conflicts(stored)) {
            String earlier = stored.get(option);
            sentences.add(option.equals(NAME) ? ofConnector(topic, earlier) : ofOption(topic, option, earlier));
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(PrintableText.of(String.join(". ", sentences)));
    }

    private String ofConnector(String topic, String first) {
        return "The connector " + first + " has read the topic " + topic + " under the consumer name " + consumer
                + " with other options, and an event has its effect in only one of the two. If this connector is a"
                + " further sink, give it its own " + consumerOption + ", under which it recognises none of the events"
                + " that it has applied so far. If it replaces " + first + ", or if " + first
                + " was its copy and has got"
                + " another consumer name, add "
                + PREVIOUS + NAME + "=" + first;
    }

    private String ofOption(String topic, String option, String earlier) {
        Harm harm = option.startsWith("version.") ? Harm.OTHER_VERSIONS : Harm.OTHER_IDS;
        return option + " is " + present.get(option) + ", but the consumer name " + consumer + " has read the topic "
                + topic + " with " + earlier + ": " + harm.consequence + ". Restore the option, or follow "
                + harm.section.link + ", and add " + PREVIOUS + option + "=" + earlier;
    }

    private static String format(Map<String, String> options) {
        return options.entrySet().stream()
                .map(option ->
                        URLEncoder.encode(option.getKey(), UTF_8) + "=" + URLEncoder.encode(option.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    private static Map<String, String> parse(Optional<String> text) {
        Map<String, String> options = new TreeMap<>();
        for (String option : text.orElse("").split("&", -1)) {
            String[] parts = option.split("=", 2);
            if (parts.length == 2) {
                options.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
            }
        }
        return options;
    }
}
