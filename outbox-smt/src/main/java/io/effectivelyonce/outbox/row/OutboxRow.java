package io.effectivelyonce.outbox.row;

import java.util.stream.Collectors;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;

/**
 * The outbox row of one change event. Methods throw an {@link InvalidRowException} if something can't be read from it,
 * never another exception.
 */
public final class OutboxRow {
    private final ChangeEvent change;
    private final Struct columns;
    private final OutboxColumns names;

    private OutboxRow(ChangeEvent change, Struct columns, OutboxColumns names) {
        this.change = change;
        this.columns = columns;
        this.names = names;
    }

    public static OutboxRow of(ChangeEvent change, OutboxColumns names) {
        Struct after = change.after();
        if (after == null) {
            throw new InvalidRowException(
                    change.reference(RowReference.UNKNOWN_ID),
                    "after",
                    "the row after the change",
                    TypeDescription.NULL);
        }
        return new OutboxRow(change, after, names);
    }

    /** A row that is not itself part of the change event. */
    public static OutboxRow of(ChangeEvent change, Struct columns, OutboxColumns names) {
        return new OutboxRow(change, columns, names);
    }

    /** A row that has been extracted from its change event. */
    public static OutboxRow ofFlattened(ConnectRecord<?> record, String table, OutboxColumns names) {
        Struct columns = (Struct) record.value();
        return new OutboxRow(ChangeEvent.ofFlattenedRow(columns, table), columns, names);
    }

    public ChangeEvent change() {
        return change;
    }

    public OutboxColumns names() {
        return names;
    }

    public Schema schema() {
        return columns.schema();
    }

    public boolean has(String column) {
        return columns.schema().field(column) != null;
    }

    public Schema schema(String column) {
        return field(column).schema();
    }

    /**
     * The column with its own schema. If the value is null and the schema has a default, it is the default, as
     * everywhere in Connect.
     */
    public SchemaAndValue column(String column) {
        return new SchemaAndValue(schema(column), columns.get(column));
    }

    /**
     * A column that is placed in a header or the envelope, where a null stays null. The key and the payload keep their
     * defaults, because a null would move the event to another partition or make it a tombstone.
     */
    public SchemaAndValue placed(String column) {
        return schema(column).isOptional() ? new SchemaAndValue(schema(column), stored(column)) : column(column);
    }

    public SchemaAndValue id() {
        return column(names.id());
    }

    public SchemaAndValue key() {
        return has(names.key()) ? column(names.key()) : KeyReader.of(this, names.key());
    }

    /** The key without the default of its column. */
    public Object storedKey() {
        return has(names.key()) ? stored(names.key()) : key().value();
    }

    public SchemaAndValue payload() {
        return column(names.payload());
    }

    /**
     * The value in the row itself, which may be null: a default of the table must not replace a missing ID, version or
     * route.
     */
    public Object stored(String column) {
        return columns.getWithoutDefault(field(column).name());
    }

    /** An upper limit for the size of all columns together, in bytes. */
    public long sizeAtMost() {
        return ValueSize.atMost(columns);
    }

    /** The text in the column, which must not be null. */
    public String text(String column) {
        Schema schema = schema(column);
        if (schema.type() != Schema.Type.STRING) {
            throw invalid(column, "a text column", TypeDescription.type(schema));
        }
        if (stored(column) instanceof String text) {
            return text;
        }
        throw invalid(column, "text", TypeDescription.NULL);
    }

    public InvalidRowException invalid(String column, String expected, String found) {
        return new InvalidRowException(reference(), column, expected, found);
    }

    private Field field(String column) {
        Field field = columns.schema().field(column);
        if (field == null) {
            String known = columns.schema().fields().stream().map(Field::name).collect(Collectors.joining(", "));
            throw invalid(column, "a column of the table", known.isEmpty() ? "no columns" : "only " + known);
        }
        return field;
    }

    /** Identifies the row for error messages; the event ID is {@code unknown} if it can't be read. */
    public RowReference reference() {
        return reference(change, columns, names);
    }

    /** Identifies the changed row, for any kind of change. */
    public static RowReference reference(ChangeEvent change, OutboxColumns names) {
        return reference(change, change.after() == null ? change.before() : change.after(), names);
    }

    private static RowReference reference(ChangeEvent change, Struct row, OutboxColumns names) {
        if (row == null || row.schema().field(names.id()) == null) {
            return change.reference(RowReference.UNKNOWN_ID);
        }
        return change.reference(
                EventIdReader.textOf(row.getWithoutDefault(names.id())).orElse(RowReference.UNKNOWN_ID));
    }
}
