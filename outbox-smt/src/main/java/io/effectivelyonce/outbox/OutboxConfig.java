package io.effectivelyonce.outbox;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.outbox.config.BehaviorOptions;
import io.effectivelyonce.outbox.config.Conflicts;
import io.effectivelyonce.outbox.config.DeprecatedKeys;
import io.effectivelyonce.outbox.config.HeaderNameValidator;
import io.effectivelyonce.outbox.config.IgnoredKeys;
import io.effectivelyonce.outbox.config.OutboxOptions;
import io.effectivelyonce.outbox.config.RegexOption;
import io.effectivelyonce.outbox.header.CloudEventsHeaders;
import io.effectivelyonce.outbox.header.ColumnHeaders;
import io.effectivelyonce.outbox.header.ConstantHeaders;
import io.effectivelyonce.outbox.header.EventHeaders;
import io.effectivelyonce.outbox.header.EventMetadataHeaders;
import io.effectivelyonce.outbox.header.HeaderWriter;
import io.effectivelyonce.outbox.header.JsonColumnHeaders;
import io.effectivelyonce.outbox.header.SourceHeaders;
import io.effectivelyonce.outbox.header.TraceContextHeaders;
import io.effectivelyonce.outbox.json.FieldNameAdjuster;
import io.effectivelyonce.outbox.json.JsonExpansion;
import io.effectivelyonce.outbox.json.JsonSchemaBuilder;
import io.effectivelyonce.outbox.json.JsonShape;
import io.effectivelyonce.outbox.json.SchemaJsonExpansion;
import io.effectivelyonce.outbox.json.SchemalessJsonExpansion;
import io.effectivelyonce.outbox.message.LogicalMessageOutbox;
import io.effectivelyonce.outbox.partition.ColumnPartitioner;
import io.effectivelyonce.outbox.partition.EventPartitioner;
import io.effectivelyonce.outbox.partition.HashPartitioner;
import io.effectivelyonce.outbox.row.BinaryIds;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import io.effectivelyonce.outbox.row.EventIdReader;
import io.effectivelyonce.outbox.row.MissingColumnBehavior;
import io.effectivelyonce.outbox.row.OutboxColumns;
import io.effectivelyonce.outbox.row.RawColumns;
import io.effectivelyonce.outbox.row.WholeNumberReader;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;

/** Creates the parts of the transform from the configuration. */
final class OutboxConfig {
    private final AbstractConfig options;
    private final OutboxColumns.Names names;
    private final List<ColumnPlacement> placements;
    private final MissingColumnBehavior missing;

    OutboxConfig(Map<String, ?> configured) {
        IgnoredKeys.check(configured);
        Map<String, Object> present = DeprecatedKeys.translate(configured);
        this.options = new AbstractConfig(OutboxOptions.DEFINITION, present, false);
        Conflicts.in(options.values()).throwProblems();
        this.names = names(present.keySet());
        List<String> placed = options.getList(OutboxOptions.PLACEMENT);
        this.placements = placed == null ? List.of() : ColumnPlacement.parse(OutboxOptions.PLACEMENT, placed);
        this.missing = choice(OutboxOptions.MISSING, MissingColumnBehavior.class);
    }

    private OutboxColumns.Names names(Set<String> configuredKeys) {
        return new OutboxColumns.Names(
                columns(options::getString),
                columns(key -> configuredKeys.contains(key)
                        ? options.getString(key)
                        : options.getString(key).toUpperCase(Locale.ROOT)));
    }

    private static OutboxColumns columns(UnaryOperator<String> named) {
        return new OutboxColumns(
                named.apply(OutboxOptions.EVENT_ID),
                named.apply(OutboxOptions.EVENT_KEY),
                named.apply(OutboxOptions.EVENT_TYPE),
                named.apply(OutboxOptions.EVENT_PAYLOAD),
                named.apply(OutboxOptions.ROUTE_BY));
    }

    OutboxColumns.Names names() {
        return names;
    }

    TableFilter tables() {
        List<String> tables = options.getList(OutboxOptions.TABLES);
        return new TableFilter(
                tables == null
                        ? List.of()
                        : RegexOption.compile(OutboxOptions.TABLES, tables, Pattern.CASE_INSENSITIVE));
    }

    BehaviorOptions.OnOtherTable onOtherTable() {
        return choice(BehaviorOptions.OTHER_TABLE, BehaviorOptions.OnOtherTable.class);
    }

    boolean isOnOtherTableSet() {
        return options.originals().containsKey(BehaviorOptions.OTHER_TABLE);
    }

    OperationFilter operations() {
        return new OperationFilter(
                choice(BehaviorOptions.UPDATE, BehaviorOptions.OnUpdate.class),
                choice(BehaviorOptions.SNAPSHOT, BehaviorOptions.OnSnapshot.class),
                choice(BehaviorOptions.DELETE, BehaviorOptions.OnDelete.class),
                choice(BehaviorOptions.TRUNCATE, BehaviorOptions.OnTruncate.class));
    }

    LogicalMessageOutbox messages() {
        List<String> prefixes = options.getList(OutboxOptions.MESSAGE_PREFIXES);
        return new LogicalMessageOutbox(
                prefixes == null ? List.of() : RegexOption.compile(OutboxOptions.MESSAGE_PREFIXES, prefixes, 0),
                choice(OutboxOptions.BEHAVIOR_ON_NONTRANSACTIONAL, LogicalMessageOutbox.OnNonTransactional.class),
                OutboxOptions.BEHAVIOR_ON_NONTRANSACTIONAL,
                names.standard());
    }

    InvalidRowHandler invalidRows() {
        return switch (choice(BehaviorOptions.INVALID_ROW, BehaviorOptions.OnInvalidRow.class)) {
            case FAIL -> new InvalidRowHandler.Fail();
            case DROP -> new InvalidRowHandler.Drop();
            case QUARANTINE ->
                new QuarantineHandler(
                        options.getString(BehaviorOptions.QUARANTINE_TOPIC),
                        new InvalidRowReader(names, additionalColumns(), messages(), payload()),
                        binaryIds(),
                        limits());
        };
    }

    /**
     * The columns that events use besides those that every outbox has. The class RouterOptions of outbox-source has the
     * same list, so a new option that refers to a column belongs there too.
     */
    private List<String> additionalColumns() {
        Stream<String> named = Stream.of(
                        OutboxOptions.EVENT_VERSION,
                        OutboxOptions.EVENT_TIMESTAMP,
                        OutboxOptions.EVENT_SCHEMA_VERSION,
                        OutboxOptions.PARTITION_BY,
                        OutboxOptions.SPREAD_HEADERS,
                        OutboxOptions.TRACE_CONTEXT)
                .map(options::getString)
                .filter(Objects::nonNull);
        return Stream.concat(named, placements.stream().map(ColumnPlacement::column))
                .toList();
    }

    EventBuilder events() {
        return new EventBuilder(
                binaryIds(),
                payload(),
                route(),
                time(),
                headers(),
                envelope(),
                partitioning(),
                options.getBoolean(OutboxOptions.TOMBSTONE),
                limits());
    }

    private BinaryIds binaryIds() {
        return new BinaryIds(Optional.ofNullable(options.getString(BinaryIds.OPTION))
                .map(mode -> choice(BinaryIds.OPTION, BinaryIds.Mode.class)));
    }

    private RawColumns rawColumns() {
        return new RawColumns(accepts(Risk.RAW_COLUMNS));
    }

    private boolean accepts(Risk risk) {
        return options.getList(Risk.OPTION).contains(risk.word());
    }

    private ProducerLimits limits() {
        return new ProducerLimits(options.getLong(OutboxOptions.MAX_BYTES));
    }

    private PayloadConverter payload() {
        JsonExpansion expansion = options.getBoolean(OutboxOptions.EXPAND) ? expansion() : null;
        return new PayloadConverter(expansion, rawColumns(), accepts(Risk.ROUNDED_NUMBERS));
    }

    private JsonExpansion expansion() {
        return switch (choice(OutboxOptions.EXPANSION_FORM, JsonExpansion.Form.class)) {
            case SCHEMA ->
                new SchemaJsonExpansion(
                        new JsonSchemaBuilder(
                                choice(OutboxOptions.JSON_NULL, JsonSchemaBuilder.NullField.class),
                                choice(OutboxOptions.JSON_EMPTY_ARRAY, JsonSchemaBuilder.EmptyArray.class)),
                        choice(OutboxOptions.FIELD_NAMES, FieldNameAdjuster.class),
                        choice(OutboxOptions.JSON_MIXED_NUMBERS, JsonShape.MixedNumbers.class));
            case SCHEMALESS -> new SchemalessJsonExpansion();
        };
    }

    private EventPartitioner partitioning() {
        String hashed = options.getString(OutboxOptions.PARTITION_BY);
        Integer count = options.getInt(OutboxOptions.PARTITION_COUNT);
        return hashed == null
                ? new ColumnPartitioner(
                        placed(ColumnPlacement.Place.PARTITION),
                        missing,
                        new WholeNumberReader(0, count == null ? Integer.MAX_VALUE : count - 1))
                : new HashPartitioner(hashed, count);
    }

    private TopicRouter route() {
        return new TopicRouter(
                RegexOption.compile(OutboxOptions.ROUTE_REGEX, options.getString(OutboxOptions.ROUTE_REGEX), 0),
                options.getString(OutboxOptions.ROUTE_REPLACEMENT));
    }

    private EventTimestamp time() {
        return new EventTimestamp(
                options.getString(OutboxOptions.EVENT_TIMESTAMP),
                options.getLong(OutboxOptions.TIMESTAMP_MAX_AHEAD),
                Clock.systemUTC());
    }

    private EventHeaders headers() {
        return new EventHeaders(
                new EventIdReader(choice(OutboxOptions.ID_FORMAT, EventIdReader.Format.class)),
                binaryIds(),
                headerParts());
    }

    private List<HeaderWriter> headerParts() {
        List<HeaderWriter> parts = new ArrayList<>();
        parts.add(new ColumnHeaders(placed(ColumnPlacement.Place.HEADER), missing, rawColumns()));
        String spread = options.getString(OutboxOptions.SPREAD_HEADERS);
        if (spread != null) {
            parts.add(new JsonColumnHeaders(spread, HeaderNameValidator.all(options.values())));
        }
        List<String> source = options.getList(OutboxOptions.SOURCE_HEADERS);
        if (source != null) {
            parts.add(SourceHeaders.parse(OutboxOptions.SOURCE_HEADERS, source, missing));
        }
        List<String> constants = options.getList(OutboxOptions.CONSTANT_HEADERS);
        if (constants != null) {
            parts.add(ConstantHeaders.parse(OutboxOptions.CONSTANT_HEADERS, constants));
        }
        String trace = options.getString(OutboxOptions.TRACE_CONTEXT);
        if (trace != null) {
            parts.add(new TraceContextHeaders(trace));
        }
        String cloudEvents = options.getString(OutboxOptions.CLOUDEVENTS_SOURCE);
        if (cloudEvents != null) {
            parts.add(new CloudEventsHeaders(cloudEvents, options.getString(OutboxOptions.CLOUDEVENTS_CONTENT_TYPE)));
        }
        parts.add(new EventMetadataHeaders(
                options.getString(OutboxOptions.ID_HEADER),
                options.getString(OutboxOptions.TYPE_HEADER),
                options.getString(OutboxOptions.VERSION_HEADER),
                options.getString(OutboxOptions.EVENT_VERSION)));
        return parts;
    }

    private EnvelopeBuilder envelope() {
        List<ColumnPlacement> enveloped = placed(ColumnPlacement.Place.ENVELOPE);
        return enveloped.isEmpty()
                ? null
                : new EnvelopeBuilder(
                        enveloped, missing, options.getString(OutboxOptions.EVENT_SCHEMA_VERSION), rawColumns());
    }

    private List<ColumnPlacement> placed(ColumnPlacement.Place place) {
        return placements.stream()
                .filter(placement -> placement.place() == place)
                .toList();
    }

    private <E extends Enum<E>> E choice(String key, Class<E> type) {
        return ChoiceValidator.parse(type, key, options.getString(key));
    }
}
