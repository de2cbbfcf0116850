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
                        "Column with the event id. It becomes the header 'id', with its own type.")
                .add(
                        EVENT_KEY,
                        ConfigDef.Type.STRING,
                        "aggregateid",
                        new ConfigDef.NonNullValidator(),
                        Importance.LOW,
                        "Column that becomes the record key, with its own type. A field of a JSON column, such as"
                                + " payload.orderId, becomes a key of text; a row without that field is invalid. If this is"
                                + " empty, records have no key, so the events of an aggregate lose their order.")
                .name(
                        EVENT_TYPE,
                        "type",
                        Importance.LOW,
                        "Column with the event type. It is read only for CloudEvents, or if " + TYPE_HEADER
                                + " is set.")
                .name(EVENT_PAYLOAD, "payload", Importance.LOW, "Column that becomes the value.")
                .name(
                        EVENT_TIMESTAMP,
                        null,
                        Importance.MEDIUM,
                        "Column with the record's timestamp: a timestamp with or without time zone, or"
                                + " a number of milliseconds. If this option is unset or the column is null, the"
                                + " record gets the time at which the connector processed the change.")
                .add(
                        TIMESTAMP_MAX_AHEAD,
                        ConfigDef.Type.LONG,
                        UNLIMITED,
                        ConfigDef.Range.atLeast(-1),
                        Importance.LOW,
                        "How far a timestamp may be ahead of the worker's clock, in milliseconds; -1 for no limit. A"
                                + " later row is invalid. Set it to the brokers' message.timestamp.after.max.ms, beyond"
                                + " which an event would stop the task.")
                .name(
                        EVENT_SCHEMA_VERSION,
                        null,
                        Importance.LOW,
                        "Column with the version of the value's schema. Used only if a column is placed in the envelope.")
                .name(
                        EVENT_VERSION,
                        null,
                        Importance.HIGH,
                        "Column with the aggregate's version, which increases with every change: a whole number, 0 or"
                                + " more. Any other value makes the row invalid. It becomes the header "
                                + VERSION_HEADER + ".")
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
                        "What happens if the table doesn't have a column of " + PLACEMENT
                                + ". error: the row is invalid. ignore: the event is sent without it.")
                .add(
                        TABLES,
                        ConfigDef.Type.LIST,
                        null,
                        RegexOption.listOf(
                                "regular expressions for schema.table, separated by commas", Pattern.CASE_INSENSITIVE),
                        Importance.MEDIUM,
                        "The outbox tables, as case-insensitive regular expressions that match the whole name"
                                + " schema.table (database.table if the database has no schemas). If unset, every table"
                                + " of the connector is an outbox.");
    }

    private static void json(OptionGroup group) {
        group.flag(
                        EXPAND,
                        Importance.MEDIUM,
                        "Whether a JSON object or array in the payload is expanded to a value with an inferred schema."
                                + " It stays text if it is invalid or fits no schema, as when an array mixes types. The"
                                + " row is invalid if a FLOAT64 would round one of its numbers.")
                .choice(
                        EXPANSION_FORM,
                        JsonExpansion.Form.SCHEMA,
                        Importance.MEDIUM,
                        "The form of an expanded payload. schema: a struct or an array with an inferred schema."
                                + " schemaless: maps and lists, for JsonConverter with schemas.enable=false. That form"
                                + " keeps nulls and empty or mixed arrays, and leaves a payload as text if a number"
                                + " would be rounded.")
                .choice(
                        JSON_NULL,
                        JsonSchemaBuilder.NullField.IGNORE,
                        Importance.LOW,
                        "What happens to a JSON field that is null. ignore: it is left out."
                                + " optional_bytes: it is kept as a null of that type.")
                .choice(
                        JSON_EMPTY_ARRAY,
                        JsonSchemaBuilder.EmptyArray.IGNORE,
                        Importance.LOW,
                        "What happens to a JSON field that is an empty array. ignore: it is left out."
                                + " optional_string: it is kept as an array of that type.")
                .choice(
                        JSON_MIXED_NUMBERS,
                        JsonShape.MixedNumbers.TEXT,
                        Importance.LOW,
                        "What happens if the numbers of a JSON array, or of one field in its objects, need different types, as 10"
                                + " and 2.5 do. text: the payload isn't expanded. widen: all get the widest type; the payload"
                                + " stays text only if that would round a whole number.")
                .choice(
                        FIELD_NAMES,
                        FieldNameAdjuster.NONE,
                        Importance.LOW,
                        "How names of JSON fields are converted to names in the schema. none: they stay as they are."
                                + " avro: characters that Avro doesn't allow become _."
                                + " avro_unicode: those characters become their codes.");
    }

    private static void routing(OptionGroup group) {
        group.name(
                        ROUTE_BY,
                        "aggregatetype",
                        Importance.HIGH,
                        "Text column whose value determines the topic. The table needs none if " + ROUTE_REPLACEMENT
                                + " is a constant and " + ROUTE_REGEX + " is not set.")
                .add(
                        ROUTE_REGEX,
                        ConfigDef.Type.STRING,
                        ANY_ROUTE,
                        RegexOption.VALIDATOR,
                        Importance.LOW,
                        "Regular expression for the whole value of the column that " + ROUTE_BY
                                + " names. A value that doesn't match is used as the topic itself.")
                .add(
                        ROUTE_REPLACEMENT,
                        ConfigDef.Type.STRING,
                        "outbox.event.${routedByValue}",
                        new CrossOptionValidator("groups that " + ROUTE_REGEX + " has", (key, any) -> {}),
                        Importance.HIGH,
                        "The topic, with the groups of the regular expression as $1 or ${name}.")
                .flag(
                        TOMBSTONE,
                        Importance.HIGH,
                        "Whether an empty payload (null, blank text or no bytes) becomes a tombstone.")
                .name(
                        PARTITION_BY,
                        null,
                        Importance.LOW,
                        "Column whose hash determines the partition, as in Kafka's default partitioner if it were the"
                                + " key. Events with the same value keep their order, whatever their keys are."
                                + " Requires " + PARTITION_COUNT
                                + ".")
                .add(
                        PARTITION_COUNT,
                        ConfigDef.Type.INT,
                        null,
                        new CrossOptionValidator(ConfigDef.Range.atLeast(1)),
                        Importance.LOW,
                        "The number of partitions of the events' topics, which must be the same for all of them."
                                + " Changing it moves aggregates to other partitions. A row that names a partition"
                                + " beyond it is invalid, instead of blocking all later events.")
                .add(
                        MAX_BYTES,
                        ConfigDef.Type.LONG,
                        UNLIMITED,
                        ConfigDef.Range.atLeast(-1),
                        Importance.MEDIUM,
                        "The maximum size of an event in bytes, before the converter adds quotation marks or schemas;"
                                + " -1 for no limit. A larger event makes the row invalid. Set it slightly below the"
                                + " producer's max.request.size and the topics' max.message.bytes, whose errors don't"
                                + " name the row.");
    }
}
