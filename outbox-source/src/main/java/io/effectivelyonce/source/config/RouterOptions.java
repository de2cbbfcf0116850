package io.effectivelyonce.source.config;

import io.effectivelyonce.core.config.RawOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The options of outbox-smt that the source needs in order to know which tables and columns the transform reads. */
public record RouterOptions(String prefix, Map<String, String> options) {
    public static final String ID = "table.field.event.id";
    public static final String KEY = "table.field.event.key";
    public static final String TYPE = "table.field.event.type";
    public static final String PAYLOAD = "table.field.event.payload";
    public static final String ROUTE = "route.by.field";
    public static final String PLACEMENT = "table.fields.additional.placement";
    public static final String SOURCE_HEADERS = "event.headers.source";
    static final String TABLES = "table.include.list";

    private static final String OLDER_KEY = "table.field.event.payload.id";
    private static final String SCHEMA_VERSION = "table.field.event.schema.version";
    private static final String TRACE = "tracing.span.context.field";
    private static final String ANY_ROUTE = "(?<routedByValue>.*)";

    private static final Map<String, String> DEFAULTS =
            Map.of(ID, "id", KEY, "aggregateid", TYPE, "type", PAYLOAD, "payload", ROUTE, "aggregatetype");

    /** The options without a default whose column the transform reads from every row. */
    private static final List<String> READ_IF_SET = List.of(
            "table.field.event.version",
            "table.field.event.timestamp",
            "route.partition.by.field",
            "event.headers.json.field");

    /** A column, and the option that specifies it. */
    public record NamedColumn(String option, String name) {}

    /** The options of the first transform if that is outbox-smt, which then sees the table's own columns. */
    static Optional<RouterOptions> of(List<Transform> transforms) {
        return transforms.stream().findFirst().filter(Transform::isRouter).map(RouterOptions::of);
    }

    static RouterOptions of(Transform router) {
        Map<String, String> options = new HashMap<>(router.options());
        if (options.containsKey(OLDER_KEY)) {
            options.putIfAbsent(KEY, options.get(OLDER_KEY));
        }
        return new RouterOptions(router.name() + ".", Map.copyOf(options));
    }

    /** The column that an option names; empty if the option is neither set nor has a default. */
    public String column(String option) {
        return options.getOrDefault(option, DEFAULTS.getOrDefault(option, ""));
    }

    /** Whether the column becomes the event's ID, key, payload or topic. */
    public boolean reads(String column) {
        return Stream.of(ID, KEY, PAYLOAD, ROUTE).map(this::column).anyMatch(column::equals);
    }

    /** Whether the column may reach the record. */
    public boolean mayRead(String column) {
        return reads(column)
                || column.equals(columnOfKeyField())
                || Stream.concat(READ_IF_SET.stream(), Stream.of(TYPE, SCHEMA_VERSION, TRACE))
                        .map(this::column)
                        .anyMatch(column::equals)
                || placed(".*").contains(column);
    }

    /** The JSON column that has the key, if the key is a field such as {@code payload.orderId}. */
    public String columnOfKeyField() {
        return column(KEY).split("\\.", 2)[0];
    }

    /** The columns without which every row is invalid, except for that of the key, which may be a field. */
    public List<NamedColumn> requiredColumns() {
        List<String> required = new ArrayList<>(List.of(ID, PAYLOAD));
        required.addAll(READ_IF_SET);
        if (options.getOrDefault("route.topic.replacement", "$").contains("$")
                || !options.getOrDefault("route.topic.regex", ANY_ROUTE).equals(ANY_ROUTE)) {
            required.add(ROUTE);
        }
        if (options.containsKey("event.type.header") || options.containsKey("event.cloudevents.source")) {
            required.add(TYPE);
        }
        if (!placed("envelope").isEmpty()) {
            required.add(SCHEMA_VERSION);
        }
        List<NamedColumn> columns = new ArrayList<>();
        required.forEach(option -> columns.add(new NamedColumn(option, column(option))));
        if (!ignoresMissing()) {
            placed(".*").forEach(name -> columns.add(new NamedColumn(PLACEMENT, name)));
        }
        return columns.stream().filter(column -> !column.name().isEmpty()).toList();
    }

    /** The fields of the change event's source block without which every row is invalid. */
    public List<String> requiredSourceFields() {
        return ignoresMissing()
                ? List.of()
                : RawOptions.list(options, SOURCE_HEADERS).stream()
                        .map(item -> item.split(":", 2)[0].trim())
                        .toList();
    }

    private boolean ignoresMissing() {
        return "ignore".equalsIgnoreCase(options.get("table.field.additional.missing"))
                || "false".equalsIgnoreCase(options.get("table.fields.additional.error.on.missing"));
    }

    /** The additional columns whose placement, such as {@code header}, matches this regular expression. */
    public List<String> placed(String placement) {
        return RawOptions.list(options, PLACEMENT).stream()
                .map(item -> item.split(":", -1))
                .filter(parts -> parts.length > 1 && parts[1].trim().matches("(?i)" + placement))
                .map(parts -> parts[0].trim())
                .toList();
    }

    /** The option because of which an event's value is a struct or a map; empty if it is the payload as it is. */
    Optional<String> optionThatMakesStructs() {
        return Stream.of("table.expand.json.payload", "debezium.expand.json.payload")
                .filter(option -> Boolean.parseBoolean(options.get(option)))
                .findFirst()
                .or(() -> placed("envelope").isEmpty() ? Optional.empty() : Optional.of(PLACEMENT))
                .map(option -> prefix + option);
    }

    /** Whether the transform treats {@code schema.table} as an outbox. */
    boolean includes(String table) {
        List<String> patterns = RawOptions.list(options, TABLES);
        try {
            return patterns.isEmpty()
                    || patterns.stream()
                            .anyMatch(pattern -> Pattern.compile(pattern, Pattern.CASE_INSENSITIVE)
                                    .matcher(table)
                                    .matches());
        } catch (PatternSyntaxException refusedByTheTransform) {
            return true;
        }
    }

    boolean handsOnOtherTables() {
        return options.getOrDefault("behavior.on.other.table", "pass").equalsIgnoreCase("pass");
    }
}
