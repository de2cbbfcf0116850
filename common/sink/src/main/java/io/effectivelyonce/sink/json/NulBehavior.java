package io.effectivelyonce.sink.json;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * The handling of the NUL character in a value, which PostgreSQL can't store. Map keys and JSON member names are left
 * unchanged, because two of them could otherwise become equal.
 */
public enum NulBehavior {
    /** The value stays as it is, so its record is invalid on PostgreSQL. */
    KEEP,
    /** Each NUL becomes the replacement character U+FFFD. */
    REPLACE;

    public static final String OPTION = "behavior.on.nul.character";

    private static final String REPLACEMENT = "\uFFFD";
    private static final String ESCAPED_NUL = "\\u0000";

    /** Matches a string in JSON. The group has the colon that makes the string a name. */
    private static final Pattern JSON_STRING = Pattern.compile("(?s)\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"(\\s*+:)?");

    /** Matches an escaped NUL, and an escaped backslash, whose second character must not begin an escape. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\\\\\|\\\\u0000");

    /** Returns the value to store. The record isn't changed, so its ID, key and version are read as they were sent. */
    public SelectedValue apply(SelectedValue selected) {
        return this == KEEP || !selected.hasValue()
                ? selected
                : SelectedValue.of(selected.schema(), replaceIn(selected.schema(), selected.value()));
    }

    /** Returns the text to store. */
    public String apply(String text) {
        return this == KEEP ? text : text.replace("\0", REPLACEMENT);
    }

    /** Returns the JSON to store. JSON spells the character as an escape. */
    public String applyToJson(String json) {
        return this == KEEP || !json.contains(ESCAPED_NUL)
                ? json
                : JSON_STRING.matcher(json).replaceAll(string -> Matcher.quoteReplacement(replaceUnlessName(string)));
    }

    private static String replaceUnlessName(MatchResult string) {
        if (string.group(1) != null) {
            return string.group();
        }
        return ESCAPE.matcher(string.group())
                .replaceAll(escape -> escape.group().equals(ESCAPED_NUL) ? REPLACEMENT : "$0");
    }

    private Object replaceIn(Schema schema, Object value) {
        if (value instanceof String text) {
            return LogicalType.of(schema) == LogicalType.JSON ? applyToJson(text) : apply(text);
        }
        if (value instanceof Struct struct) {
            Struct copy = new Struct(struct.schema());
            for (Field field : struct.schema().fields()) {
                Object member = struct.getWithoutDefault(field.name());
                if (member != null) {
                    copy.put(field, replaceIn(field.schema(), member));
                }
            }
            return copy;
        }
        if (value instanceof List<?> list) {
            List<Object> copy = new ArrayList<>(list.size());
            list.forEach(item -> copy.add(replaceIn(schema == null ? null : schema.valueSchema(), item)));
            return copy;
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, item) -> copy.put(key, replaceIn(schema == null ? null : schema.valueSchema(), item)));
            return copy;
        }
        return value;
    }
}
