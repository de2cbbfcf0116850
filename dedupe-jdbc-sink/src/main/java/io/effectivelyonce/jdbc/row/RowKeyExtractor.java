package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableConfig.KeyMode;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.selector.LostBytes;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/** Extracts the key of a row from its record. */
public final class RowKeyExtractor {
    /** The default names of the columns for topic, partition and offset, as in other JDBC sinks. */
    public static final List<String> COORDINATES =
            List.of("__connect_topic", "__connect_partition", "__connect_offset");

    private static final Selector KEY = Selector.parse("key");
    private static final Selector VALUE = Selector.parse("value");

    private final TableConfig config;
    private final List<Selector> headers;

    RowKeyExtractor(TableConfig config) {
        this.config = config;
        this.headers = config.keyMode() == KeyMode.RECORD_HEADER
                ? config.keyFields().stream().map(RowKeyExtractor::header).toList()
                : List.of();
    }

    private static Selector header(String name) {
        return Selector.parse("header.`" + name.replace("\\", "\\\\").replace("`", "\\`") + "`");
    }

    /** Returns the key columns of the record's row. The caller checks whether their values are present. */
    List<ColumnValue> of(SinkRecord record) {
        return switch (config.keyMode()) {
            case NONE -> List.of();
            case KAFKA -> coordinates(record);
            case RECORD_KEY -> ofRecordKey(record);
            case RECORD_VALUE -> selectColumns(VALUE, RecordFields.of(record.valueSchema(), record.value(), "value"));
            case RECORD_HEADER -> ofHeaders(record);
        };
    }

    private List<ColumnValue> coordinates(SinkRecord record) {
        List<String> names = config.keyFields().isEmpty() ? COORDINATES : config.keyFields();
        return List.of(
                column(names.get(0), SelectedValue.of(Schema.STRING_SCHEMA, record.originalTopic())),
                column(names.get(1), SelectedValue.of(Schema.INT32_SCHEMA, record.originalKafkaPartition())),
                column(names.get(2), SelectedValue.of(Schema.INT64_SCHEMA, record.originalKafkaOffset())));
    }

    private List<ColumnValue> ofRecordKey(SinkRecord record) {
        if (record.key() == null) {
            throw new RecordException("the record has no key, and " + TableModeOptions.PK_MODE
                    + " is record_key; send one from the producer, or add one with a transform. For a source table"
                    + " without a primary key, set Debezium's message.key.columns");
        }
        if (RecordFields.has(record.key())) {
            return selectColumns(KEY, RecordFields.of(record.keySchema(), record.key(), "key"));
        }
        if (config.keyFields().size() != 1) {
            throw new RecordException(
                    Reaction.FAIL,
                    "the record key is a single value without fields, but " + TableModeOptions.PK_FIELDS + " lists "
                            + config.keyFields().size() + " columns; specify a single column");
        }
        return List.of(checkedColumn(config.keyFields().get(0), KEY, KEY.select(record)));
    }

    private List<ColumnValue> ofHeaders(SinkRecord record) {
        List<ColumnValue> key = new ArrayList<>(headers.size());
        for (int i = 0; i < headers.size(); i++) {
            key.add(checkedColumn(
                    config.keyFields().get(i), headers.get(i), headers.get(i).select(record)));
        }
        return key;
    }

    private List<ColumnValue> selectColumns(Selector parent, List<ColumnValue> fields) {
        if (config.keyFields().isEmpty()) {
            // The columns are sorted, because maps and other versions of the schema may have the fields in another
            // order.
            return fields.stream()
                    .map(field -> checkedColumn(field.name(), parent.field(field.name()), field.value()))
                    .sorted(Comparator.comparing(ColumnValue::name))
                    .toList();
        }
        Map<String, SelectedValue> byName = new HashMap<>();
        fields.forEach(field -> byName.put(field.name(), field.value()));
        return config.keyFields().stream()
                .map(name ->
                        checkedColumn(name, parent.field(name), byName.getOrDefault(name, SelectedValue.missing())))
                .toList();
    }

    private ColumnValue checkedColumn(String name, Selector from, SelectedValue value) {
        LostBytes.refuseInDatabase(from, value);
        boolean convertedHeader = from.root() == SelectorRoot.HEADER && !(value.value() instanceof String);
        return new ColumnValue(config.tables().column(name), withoutUnions(value), convertedHeader);
    }

    /**
     * Turns the unions of Protobuf and JSON Schema into ordinary structs. Existing rows and the versions of deleted
     * rows have the JSON of these structs as their key, so the value of the branch would address another row.
     */
    private static SelectedValue withoutUnions(SelectedValue key) {
        if (!UnionStructs.isJsonStruct(key)) {
            return key;
        }
        SchemaBuilder schema = SchemaBuilder.struct().optional();
        Map<String, Object> values = new HashMap<>();
        for (ColumnValue field : RecordFields.of(key.schema(), key.value(), "key")) {
            SelectedValue part = withoutUnions(field.value());
            schema.field(field.name(), part.hasValue() ? part.schema() : Schema.OPTIONAL_STRING_SCHEMA);
            values.put(field.name(), part.value());
        }
        Struct plain = new Struct(schema.build());
        values.forEach(plain::put);
        return SelectedValue.of(plain.schema(), plain);
    }

    private ColumnValue column(String name, SelectedValue value) {
        return new ColumnValue(config.tables().column(name), value);
    }
}
