package io.effectivelyonce.source.config;

import io.effectivelyonce.core.config.RawOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The options of outbox-smt, where it is the first transform and so sees the table's own columns. */
public record RouterOptions(String prefix, Map<String, String> options) {
    public static final String ID = "table.field.event.id";
    public static final String KEY = "table.field.event.key";
    public static final String PAYLOAD = "table.field.event.payload";
    public static final String ROUTE = "route.by.field";
    public static final String INVALID_ROW = "behavior.on.invalid.row";

    private static final String DEFAULT_TYPE = "type";
    private static final Map<String, String> DEFAULTS =
            Map.of(ID, "id", KEY, "aggregateid", PAYLOAD, "payload", ROUTE, "aggregatetype");

    static Optional<RouterOptions> of(Map<String, String> props) {
        return RawOptions.list(props, "transforms").stream()
                .findFirst()
                .map(name -> "transforms." + name + ".")
                .filter(prefix -> RawOptions.text(props, prefix + "type").endsWith("OutboxEventRouter"))
                .map(prefix -> new RouterOptions(
                        prefix,
                        props.keySet().stream()
                                .filter(key -> key.startsWith(prefix))
                                .collect(Collectors.toUnmodifiableMap(
                                        key -> key.substring(prefix.length()), key -> RawOptions.text(props, key)))));
    }

    /** The column that one of the four options names. */
    public String column(String option) {
        return options.getOrDefault(option, DEFAULTS.get(option));
    }

    /** Whether the column becomes the event's id, key, payload or topic. */
    public boolean reads(String column) {
        return List.of(ID, KEY, PAYLOAD, ROUTE).stream().map(this::column).anyMatch(column::equals);
    }

    /**
     * Whether the column may reach the record. The transform reads only its default columns and those that one of its
     * options names.
     */
    public boolean mayRead(String column) {
        Pattern named = Pattern.compile("(?<!\\w)" + Pattern.quote(column) + "(?!\\w)");
        return reads(column)
                || column.equals(DEFAULT_TYPE)
                || options.entrySet().stream()
                        .filter(option -> option.getKey().contains("field"))
                        .anyMatch(option -> named.matcher(option.getValue()).find());
    }

    public boolean dropsInvalidRows() {
        return "drop".equalsIgnoreCase(options.get(INVALID_ROW));
    }
}
