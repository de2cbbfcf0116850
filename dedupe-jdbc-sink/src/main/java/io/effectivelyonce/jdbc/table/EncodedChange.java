package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.encoding.LocalTimestamps;
import io.effectivelyonce.jdbc.encoding.NamedValueEncoder;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;

/**
 * A change of a row whose values have been encoded as text for the types of the table's columns.
 *
 * @param index the change's position among the changes of the transaction
 * @param keyNames the names of the key columns
 * @param key the values of the key columns, none of which is null
 * @param names the names of the other columns that the change sets
 * @param textValues the values of those other columns
 * @param unavailableColumns the columns for which the source sent no value, so that the row keeps its current value
 * @param keyChanged whether the row had another key before this change
 */
public record EncodedChange(
        int index,
        TableDefinition definition,
        boolean deletion,
        OptionalLong version,
        List<String> keyNames,
        List<String> key,
        List<String> names,
        List<String> textValues,
        List<String> unavailableColumns,
        boolean keyChanged) {
    private static final long MONTH_MICROS = TimeUnit.DAYS.toMicros(30);

    /**
     * Encodes the key and the other values of a change.
     *
     * @throws RecordException if a value can't be encoded
     */
    static EncodedChange of(int index, RowChange change, TableDefinition definition, NamedValueEncoder encoder) {
        return of(index, change, change.others(), definition, encoder);
    }

    private static EncodedChange of(
            int index,
            RowChange change,
            List<ColumnValue> others,
            TableDefinition definition,
            NamedValueEncoder encoder) {
        List<String> names = new ArrayList<>(others.size());
        List<String> textValues = new ArrayList<>(others.size());
        List<String> unavailableColumns = new ArrayList<>(0);
        for (ColumnValue column : others) {
            ColumnShape shape = definition.column(column.name());
            if (!column.value().present()) {
                unavailableColumns.add(column.name());
            } else if (shape != null && !shape.generated()) {
                if (change.fromSourceTable()) {
                    refuseMonthsAsHours(column, shape);
                }
                names.add(column.name());
                textValues.add(text(
                        change.fromSourceTable() ? withFlagAsNumber(column, shape) : column,
                        shape.type(),
                        change.isWhole(),
                        encoder));
            }
        }
        List<String> key = new ArrayList<>(change.key().size());
        for (ColumnValue column : change.key()) {
            if (column.convertedHeader()) {
                checkHeader(column, definition);
            }
            // A tombstone doesn't show where its row came from, so any key counts as replicated.
            key.add(text(
                    new ColumnValue(column.name(), LocalTimestamps.asKey(column.value())),
                    definition.column(column.name()).type(),
                    /* isReplicated= */ true,
                    encoder));
        }
        return new EncodedChange(
                index,
                definition,
                change.deletion(),
                change.version(),
                change.keyNames(),
                key,
                names,
                textValues,
                unavailableColumns,
                change.keyChanged());
    }

    /** Encodes only the key of a change, which is enough to find or delete its row. */
    public static EncodedChange keyOf(RowChange change, TableDefinition definition, NamedValueEncoder encoder) {
        return of(0, change, List.of(), definition, encoder);
    }

    /** Returns a change with the same version and no other values, whose key has one more column. */
    EncodedChange withLongerKey(String column, String value) {
        return new EncodedChange(
                index,
                definition,
                deletion,
                version,
                Stream.concat(keyNames.stream(), Stream.of(column)).toList(),
                Stream.concat(key.stream(), Stream.of(value)).toList(),
                List.of(),
                List.of(),
                List.of(),
                keyChanged);
    }

    /** Debezium sends a flag of MySQL as a number after a snapshot, and as a boolean after DDL that says BOOLEAN. */
    private static ColumnValue withFlagAsNumber(ColumnValue column, ColumnShape shape) {
        return column.value().value() instanceof Boolean flag && shape.type().keyType() == KeyType.NUMBER
                ? new ColumnValue(column.name(), SelectedValue.of(Schema.INT32_SCHEMA, flag ? 1 : 0))
                : column;
    }

    /** By default, Debezium sends an interval as microseconds. One of less than 30 days has had no months. */
    private static void refuseMonthsAsHours(ColumnValue column, ColumnShape shape) {
        if (column.value().value() instanceof Long micros
                && (micros >= MONTH_MICROS || micros <= -MONTH_MICROS)
                && column.value().schema() != null
                && "io.debezium.time.MicroDuration"
                        .equals(column.value().schema().name())
                && shape.type().keyType() != KeyType.NUMBER) {
            throw new RecordException("the interval for column " + ColumnValue.quoted(column.name())
                    + " was sent as a number, so its months would become hours; set interval.handling.mode=string in the source"
                    + " connector, and take a new snapshot of the source table (see " + MessageParts.REPAIR_OF_COPY
                    + ")");
        }
    }

    /** The default header converter reads 007 and 7 as one number, but they are two keys of a text column. */
    private static void checkHeader(ColumnValue column, TableDefinition definition) {
        String type = definition.column(column.name()).type().name();
        boolean isText = type.endsWith("text") || type.endsWith("char");
        if (isText) {
            throw new RecordException("the key column " + ColumnValue.quoted(column.name())
                    + " stores strings, but the header converter has converted its header, so two keys could have"
                    + " become one. Set header.converter=org.apache.kafka.connect.storage.StringConverter on the"
                    + " connector");
        }
    }

    private static String text(ColumnValue column, ColumnType type, boolean isReplicated, NamedValueEncoder encoder) {
        return encoder.of(column.value(), type, isReplicated, () -> "column " + ColumnValue.quoted(column.name()));
    }

    /**
     * Returns whether an insert would fail because of a missing value, although an update of an existing row could
     * succeed.
     */
    boolean lacksRequired() {
        if (!unavailableColumns.isEmpty()) {
            return true;
        }
        if (names.size() + keyNames.size() == definition.columns().size()) {
            return false;
        }
        return definition.required().stream().anyMatch(name -> !names.contains(name) && !keyNames.contains(name));
    }
}
