package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.outbox.json.FieldNameAdjuster;
import io.effectivelyonce.outbox.json.JsonExpansion;
import io.effectivelyonce.outbox.json.JsonSchemaBuilder;
import io.effectivelyonce.outbox.json.JsonShape;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import io.effectivelyonce.outbox.row.MissingColumnBehavior;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options of the transform, with their defaults, validators and documentation. */
public final class OutboxOptions {
    public static final String EVENT_ID = "table.field.event.id";
    public static final String EVENT_KEY = "table.field.event.key";
    public static final String EVENT_TYPE = "table.field.event.type";
    public static final String EVENT_PAYLOAD = "table.field.event.payload";
    public static final String EVENT_TIMESTAMP = "table.field.event.timestamp";
    public static final String TIMESTAMP_MAX_AHEAD = "table.field.event.timestamp.max.ahead.ms";
    /** No limit, for {@link #TIMESTAMP_MAX_AHEAD} and {@link #MAX_BYTES}. */
    public static final long UNLIMITED = -1;

    public static final String EVENT_SCHEMA_VERSION = "table.field.event.schema.version";
    public static final String EVENT_VERSION = "table.field.event.version";
    public static final String PLACEMENT = "table.fields.additional.placement";
    public static final String MISSING = "table.field.additional.missing";
    public static final String TABLES = "table.include.list";

    public static final String EXPAND = "table.expand.json.payload";
    public static final String JSON_NULL = "table.json.payload.null.behavior";
    public static final String JSON_EMPTY_ARRAY = "table.json.payload.empty.array.behavior";
    public static final String JSON_MIXED_NUMBERS = "table.json.payload.mixed.numbers.behavior";
    public static final String FIELD_NAMES = "field.name.adjustment.mode";

    public static final String EXPANSION_FORM = "table.expand.json.payload.form";

    public static final String MESSAGE_PREFIXES = "message.prefix.include.list";
    public static final String BEHAVIOR_ON_NONTRANSACTIONAL = "behavior.on.nontransactional.message";

    public static final String ROUTE_BY = "route.by.field";
    public static final String ROUTE_REGEX = "route.topic.regex";
    public static final String ANY_ROUTE = "(?<routedByValue>.*)";
    public static final String ROUTE_REPLACEMENT = "route.topic.replacement";
    public static final String TOMBSTONE = "route.tombstone.on.empty.payload";

    public static final String MAX_BYTES = "event.max.bytes";

    public static final String PARTITION_BY = "route.partition.by.field";
    public static final String PARTITION_COUNT = "route.partition.count";

    public static final String ID_HEADER = "event.id.header";
    public static final String ID_FORMAT = "event.id.format";
    public static final String TYPE_HEADER = "event.type.header";
    public static final String VERSION_HEADER = "event.version.header";

    public static final String CONSTANT_HEADERS = "event.headers.constant";
    public static final String SOURCE_HEADERS = "event.headers.source";
    public static final String SPREAD_HEADERS = "event.headers.json.field";
    public static final String CLOUDEVENTS_SOURCE = "event.cloudevents.source";
    public static final String CLOUDEVENTS_CONTENT_TYPE = "event.cloudevents.content.type";
    public static final String TRACE_CONTEXT = "tracing.span.context.field";

    /** For {@link org.apache.kafka.connect.transforms.Transformation#config()}. */
    public static final ConfigDef DEFINITION = definition();

    private OutboxOptions() {}

    private static ConfigDef definition() {
        ConfigDef definition = new ConfigDef();
        columns(new OptionGroup(definition, "Outbox table"));
        MessageOptions.define(new OptionGroup(definition, "Logical messages"));
        json(new OptionGroup(definition, "JSON payload"));
        HeaderOptions.define(new OptionGroup(definition, "Headers"));
        routing(new OptionGroup(definition, "Routing"));
        OptionGroup policies = new OptionGroup(definition, "Policies");
        BehaviorOptions.define(policies);
        Risk.define(policies, List.of(Risk.RAW_COLUMNS, Risk.ROUNDED_NUMBERS));
        DeprecatedKeys.define(new OptionGroup(definition, "Older names"));
        IgnoredKeys.define(new OptionGroup(definition, "Without effect"));
        return definition;
    }

    private static void columns(OptionGroup group) {
        group.name(
                        EVENT_ID,
                        "id",
                        Importance.LOW,
                        "The event ID column. It becomes the 'id' header and keeps its type.")
                .add(
                        EVENT_KEY,
                        ConfigDef.Type.STRING,
                        "aggregateid",
                        new ConfigDef.NonNullValidator(),
                        Importance.LOW,
                        "The column that becomes the record key, keeping its type. A JSON field, such as"
                                + " payload.orderId, becomes a string key, and a row without that field is invalid. If"
                                + " empty, records have no key, so an aggregate's events lose their order.")
                .name(
                        EVENT_TYPE,
                        "type",
                        Importance.LOW,
                        "The event type column. It is read only for CloudEvents, or if " + TYPE_HEADER + " is set.")
                .name(EVENT_PAYLOAD, "payload", Importance.LOW, "The column that becomes the record value.")
                .name(
                        EVENT_TIMESTAMP,
                        null,
                        Importance.MEDIUM,
                        "The column for the record timestamp: a timestamp with or without time zone, or epoch"
                                + " milliseconds. If this option is unset or the column is null, the time at which the"
                                + " connector processed the change is used.")
                .add(
                        TIMESTAMP_MAX_AHEAD,
                        ConfigDef.Type.LONG,
                        UNLIMITED,
                        ConfigDef.Range.atLeast(-1),
                        Importance.LOW,
                        "How far a timestamp may be ahead of the worker's clock, in milliseconds; -1 sets no"
                                + " limit. A later timestamp makes the row invalid. Set it to the brokers'"
                                + " message.timestamp.after.max.ms, beyond which an event would fail the task.")
                .name(
                        EVENT_SCHEMA_VERSION,
                        null,
                        Importance.LOW,
                        "The column with the value's schema version. Used only if a column is placed in the envelope.")
                .name(
                        EVENT_VERSION,
                        null,
                        Importance.HIGH,
                        "The column with the aggregate version, a non-negative integer that increases with every"
                                + " change. It becomes the header in " + VERSION_HEADER
                                + ". Any other value makes the row invalid.")
                .add(
                        PLACEMENT,
                        ConfigDef.Type.LIST,
                        null,
                        new CrossOptionValidator(ColumnPlacement.VALIDATOR),
                        Importance.HIGH,
                        "Additional columns, as a list of column:placement[:alias], where placement is header,"
                                + " envelope (a field next to the payload) or partition.")
                .choice(
                        MISSING,
                        MissingColumnBehavior.ERROR,
                        Importance.MEDIUM,
                        "How to handle a column in " + PLACEMENT
                                + " that the table lacks. error: the row is invalid. ignore: the event is sent without it.")
                .add(
                        TABLES,
                        ConfigDef.Type.LIST,
                        null,
                        RegexOption.listOf(
                                "regular expressions for schema.table, separated by commas", Pattern.CASE_INSENSITIVE),
                        Importance.MEDIUM,
                        "The outbox tables, as case-insensitive regular expressions that match the whole of"
                                + " schema.table (database.table if the database has no schemas). If unset, every captured"
                                + " table is an outbox.");
    }

    private static void json(OptionGroup group) {
        group.flag(
                        EXPAND,
                        Importance.MEDIUM,
                        "Whether to expand a JSON object or array payload to a value with an inferred schema. It"
                                + " remains a string if it is invalid or fits no schema, as when an array mixes types. The"
                                + " row is invalid if FLOAT64 would round one of its numbers.")
                .choice(
                        EXPANSION_FORM,
                        JsonExpansion.Form.SCHEMA,
                        Importance.MEDIUM,
                        "The form of an expanded payload. schema: a struct or array with an inferred schema."
                                + " schemaless: maps and lists, for JsonConverter with schemas.enable=false. This form"
                                + " keeps nulls and empty or mixed arrays, and leaves the payload a string if a number"
                                + " would be rounded.")
                .choice(
                        JSON_NULL,
                        JsonSchemaBuilder.NullField.IGNORE,
                        Importance.LOW,
                        "How to handle a null JSON field. ignore: it is omitted. optional_bytes: it is kept as a"
                                + " null of that type.")
                .choice(
                        JSON_EMPTY_ARRAY,
                        JsonSchemaBuilder.EmptyArray.IGNORE,
                        Importance.LOW,
                        "How to handle an empty JSON array. ignore: it is omitted. optional_string: it is kept"
                                + " as an array of that type.")
                .choice(
                        JSON_MIXED_NUMBERS,
                        JsonShape.MixedNumbers.TEXT,
                        Importance.LOW,
                        "How to handle numbers of different types, such as 10 and 2.5, in a JSON array or in one"
                                + " field of its objects. text: the payload isn't expanded. widen: all are converted to"
                                + " the widest type; the payload remains a string only if that would round an integer.")
                .choice(
                        FIELD_NAMES,
                        FieldNameAdjuster.NONE,
                        Importance.LOW,
                        "How JSON field names are adjusted for the schema. none: they are unchanged. avro:"
                                + " characters that Avro doesn't allow become _. avro_unicode: those characters become"
                                + " Unicode escapes.");
    }

    private static void routing(OptionGroup group) {
        group.name(
                        ROUTE_BY,
                        "aggregatetype",
                        Importance.HIGH,
                        "The text column that determines the topic. The table doesn't need it if " + ROUTE_REPLACEMENT
                                + " is a constant and " + ROUTE_REGEX + " is unset.")
                .add(
                        ROUTE_REGEX,
                        ConfigDef.Type.STRING,
                        ANY_ROUTE,
                        RegexOption.VALIDATOR,
                        Importance.LOW,
                        "A regular expression that matches the whole value of the " + ROUTE_BY
                                + " column. A value that doesn't match is itself used as the topic.")
                .add(
                        ROUTE_REPLACEMENT,
                        ConfigDef.Type.STRING,
                        "outbox.event.${routedByValue}",
                        new CrossOptionValidator("groups that " + ROUTE_REGEX + " has", (key, any) -> {}),
                        Importance.HIGH,
                        "The topic name. Refer to groups of the regular expression as $1 or ${name}.")
                .flag(
                        TOMBSTONE,
                        Importance.HIGH,
                        "Whether an empty payload (null, a blank string or zero bytes) becomes a tombstone.")
                .name(
                        PARTITION_BY,
                        null,
                        Importance.LOW,
                        "The column that is hashed to select the partition, as Kafka's default partitioner"
                                + " hashes a key. Events with the same value keep their order, regardless of their keys."
                                + " Requires " + PARTITION_COUNT + ".")
                .add(
                        PARTITION_COUNT,
                        ConfigDef.Type.INT,
                        null,
                        new CrossOptionValidator(ConfigDef.Range.atLeast(1)),
                        Importance.LOW,
                        "The partition count of the event topics, which must be the same for all of them."
                                + " Changing it moves aggregates to other partitions. A row that specifies a partition out"
                                + " of range is invalid, instead of blocking all later events.")
                .add(
                        MAX_BYTES,
                        ConfigDef.Type.LONG,
                        UNLIMITED,
                        ConfigDef.Range.atLeast(-1),
                        Importance.MEDIUM,
                        "The maximum event size in bytes, before the converter adds quotes or schemas; -1 sets"
                                + " no limit. A larger event makes the row invalid. Set it slightly below the producer's"
                                + " max.request.size and the topics' max.message.bytes, whose errors don't identify the row.");
    }
}
