package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.database.TableName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The change that a record makes to a row. It contains only the columns that the record has; other columns keep their
 * value. A column also keeps its value if the record has the field, but the source could not provide its value.
 */
public final class RowChange {
    private final TableName table;
    private final boolean deletion;
    private final ColumnMapping mapping;
    private final List<ColumnValue> key;
    private final List<ColumnValue> others;
    private final OptionalLong version;
    private final boolean hasSchema;
    private final boolean keyChanged;
    private final boolean fromSourceTable;
    private final boolean whole;

    /** Whether the record itself had a value for each column, before {@link #handOnTo} could fill any in. */
    private final boolean hadAllValues;

    /** Whether {@link #handOnTo} has filled in values from an earlier change. */
    private boolean tookValues;

    /**
     * @param key the key columns with their values
     * @param others the other columns with their values; none for a deletion
     * @param version the record's version; empty unless the table has a version column
     * @param hasSchema whether the record has a schema that describes its fields
     * @param keyChanged whether the row had another key before, and is new under this key
     * @param fromSourceTable whether the record is a captured row of another table, whose column types its schema shows
     * @param whole whether the source is known to send all columns with each change
     */
    RowChange(
            TableName table,
            boolean deletion,
            ColumnMapping mapping,
            List<ColumnValue> key,
            List<ColumnValue> others,
            OptionalLong version,
            boolean hasSchema,
            boolean keyChanged,
            boolean fromSourceTable,
            boolean whole) {
        this.table = table;
        this.deletion = deletion;
        this.mapping = mapping;
        this.key = key;
        this.others = others;
        this.version = version;
        this.hasSchema = hasSchema;
        this.keyChanged = keyChanged;
        this.fromSourceTable = fromSourceTable;
        this.whole = whole;
        this.hadAllValues = !lacksValues();
    }

    /**
     * Leaves out changes that write the same columns of the same table as the change before them. A check that depends
     * only on names needs only the remaining changes, and that is usually one for a whole batch.
     */
    public static List<RowChange> withoutRepeatedColumns(List<RowChange> changes) {
        List<RowChange> remaining = new ArrayList<>();
        for (RowChange change : changes) {
            if (remaining.isEmpty() || !change.writesColumnsOf(remaining.get(remaining.size() - 1))) {
                remaining.add(change);
            }
        }
        return remaining;
    }

    private boolean writesColumnsOf(RowChange other) {
        return hadAllValues
                && other.hadAllValues
                && deletion == other.deletion
                && table.equals(other.table)
                && mapping.equals(other.mapping);
    }

    /** Returns the names of the columns for which the record has a field. */
    public List<String> columnNames() {
        return Stream.concat(key.stream(), others.stream())
                .map(ColumnValue::name)
                .toList();
    }

    public List<String> keyNames() {
        return mapping.keyNames();
    }

    public boolean sameTable(RowChange other) {
        return table.sql().equals(other.table.sql());
    }

    public TableName table() {
        return table;
    }

    public boolean deletion() {
        return deletion;
    }

    public List<ColumnValue> key() {
        return key;
    }

    public List<ColumnValue> others() {
        return others;
    }

    public OptionalLong version() {
        return version;
    }

    public boolean hasSchema() {
        return hasSchema;
    }

    public boolean keyChanged() {
        return keyChanged;
    }

    public boolean fromSourceTable() {
        return fromSourceTable;
    }

    /** Returns whether the record's schema shows that it is a whole row from Debezium. */
    public boolean isWhole() {
        return whole;
    }

    /** Returns whether the record had no placeholder for a value that its source has left out. */
    public boolean hadAllValues() {
        return hadAllValues;
    }

    /**
     * Returns whether later changes of the row may be written before this one. Their versions then make this change
     * stale, which is right only if each change has the whole row.
     */
    public boolean mayBeOvertaken() {
        return version.isPresent() && (whole || deletion);
    }

    /** Returns whether this record alone determines the row's whole state, so that no earlier change matters. */
    public boolean replacesEarlierChanges() {
        return mayBeOvertaken() && !tookValues && !lacksValues();
    }

    private boolean lacksValues() {
        for (ColumnValue column : others) {
            if (!column.value().present()) {
                return true;
            }
        }
        return false;
    }

    /** Returns a change that deletes the same row with the given version. */
    public RowChange asDeletion(long atVersion) {
        return new RowChange(
                table,
                /* deletion= */ true,
                mapping,
                key,
                List.of(),
                OptionalLong.of(atVersion),
                hasSchema,
                /* keyChanged= */ false,
                fromSourceTable,
                whole);
    }

    /** Returns an identifier that is equal for all changes with the same table and the same key values. */
    public List<Object> rowId() {
        List<Object> id = new ArrayList<>(List.of(table));
        for (ColumnValue column : key) {
            Object value = column.value().value();
            id.add(
                    value instanceof byte[] bytes
                            ? ByteBuffer.wrap(bytes)
                            : value instanceof Number ? value.toString() : value);
        }
        return id;
    }

    /**
     * Returns the newer of this change and the next change of the same row. If the next change is newer, it first takes
     * from this change the values that its source left out.
     */
    public RowChange handOnTo(RowChange next) {
        if (next.version.orElse(0) <= version.orElse(0)) {
            return this;
        }
        if (next.lacksValues()) {
            next.tookValues = true;
            next.others.replaceAll(column ->
                    column.value().present() ? column : column(column.name()).orElse(column));
        }
        return next;
    }

    public Optional<ColumnValue> column(String name) {
        return Stream.concat(key.stream(), others.stream())
                .filter(column -> column.name().equals(name))
                .findFirst();
    }
}
