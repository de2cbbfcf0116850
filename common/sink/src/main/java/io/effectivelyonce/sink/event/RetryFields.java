package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Identifies the parts of a record in which a producer's retry may differ from its first attempt. These are the fields
 * that the user has listed, and the headers that no option of the sink mentions.
 *
 * <p>Records with the same event ID may also differ in timestamps that no option mentions. A timestamp that a statement
 * or a template reads by name is data, whereas one that is only stored or sent with the whole value may be a
 * {@code sentAt}.
 */
public final class RetryFields {
    public static final String OPTION = "duplicates.ignored.fields";

    /** Replaces a timestamp, so that it still differs from null. */
    private static final String ANY_TIMESTAMP = "(timestamp)";

    private static final Pattern ISO_TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[\\d:.]*(Z|[+-][\\d:]+)?(\\[.*])?");

    /** Without a schema, only its name distinguishes an epoch timestamp from an amount or an ID. */
    private static final Pattern NAME_OF_TIMESTAMP =
            Pattern.compile(".*(At|Time|Timestamp)|(?i)(.*_)?(at|ts|time|timestamp)(_ms)?");

    private static final long MIN_EPOCH_SECONDS = 1_000_000_000;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}_]+");
    private static final Pattern START_OF_JSON = Pattern.compile("\\s*[{\\[]");
    private static final int MAX_DEPTH = 20;

    private final boolean ignoresTimestamps;
    private final Set<String> listed;
    private final Set<String> wordsOfOptions = new HashSet<>();

    RetryFields(Map<String, String> props, boolean ignoresTimestamps) {
        this.ignoresTimestamps = ignoresTimestamps;
        this.listed = Set.copyOf(RawOptions.list(props, OPTION));
        for (String option : props.keySet()) {
            // A mapping lists all fields, without reading any of them.
            if (!Misspellings.belongsToConnect(option) && !option.equals("index.mapping")) {
                wordsOfOptions.addAll(words(RawOptions.text(props, option)));
            }
        }
    }

    public static void define(OptionGroup group) {
        group.list(
                OPTION,
                Importance.LOW,
                "Fields (at any depth) or headers that may change when a producer retries, such as attempt. A record"
                        + " that differs only in these is a duplicate rather than a conflicting event with the same"
                        + " ID or version. For records with the same event ID, timestamps that no other option refers"
                        + " to are always ignored.");
    }

    private static List<String> words(String text) {
        return List.of(BETWEEN_WORDS.split(text.toLowerCase(Locale.ROOT)));
    }

    private boolean isMentioned(String name) {
        return wordsOfOptions.containsAll(words(name));
    }

    boolean isListed(String name) {
        return listed.contains(name);
    }

    boolean comparesHeader(String name) {
        return !isListed(name) && (name.equals(EventContent.TYPE_HEADER) || isMentioned(name));
    }

    /** Returns a value, or the value of a field, in a form that is equal for all attempts. */
    Object comparable(String name, Schema schema, Object value) {
        return comparable(name, schema, value, 0);
    }

    private Object comparable(String name, Schema schema, Object value, int depth) {
        if (value == null || depth > MAX_DEPTH) {
            return value;
        }
        if (value instanceof List<?> list) {
            List<Object> items = new ArrayList<>();
            list.forEach(item -> items.add(comparable(name, null, item, depth + 1)));
            return items;
        }
        Map<Object, Object> fields = new HashMap<>();
        if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                Object member = struct.getWithoutDefault(field.name());
                fields.put(field.name(), comparable(field.name(), field.schema(), member, depth + 1));
            }
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, member) -> fields.put(key, comparable(String.valueOf(key), null, member, depth + 1)));
        } else if (depth == 0 && value instanceof String text && startsLikeJson(text)) {
            return ofJson(text, value);
        } else if (depth == 0 && value instanceof byte[] bytes) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            return startsLikeJson(text) ? ofJson(text, value) : value;
        } else {
            boolean isIgnored =
                    ignoresTimestamps && !name.isEmpty() && isTimestamp(name, schema, value) && !isMentioned(name);
            return isIgnored ? ANY_TIMESTAMP : value;
        }
        fields.keySet().removeIf(key -> isListed(String.valueOf(key)));
        return fields;
    }

    private static boolean startsLikeJson(String text) {
        return START_OF_JSON.matcher(text).lookingAt();
    }

    /** A sink can store or send JSON that its converter has left as a string or as bytes. */
    private Object ofJson(String text, Object unparsed) {
        try {
            return comparable("", null, JsonObjects.value(text), 1);
        } catch (IOException e) {
            return unparsed;
        }
    }

    private static boolean isTimestamp(String name, Schema schema, Object value) {
        if (schema != null && schema.name() != null && schema.name().endsWith("Timestamp")) {
            return true;
        }
        return value instanceof Number number
                ? number.doubleValue() >= MIN_EPOCH_SECONDS
                        && NAME_OF_TIMESTAMP.matcher(name).matches()
                : value instanceof String text && ISO_TIMESTAMP.matcher(text).matches();
    }
}
