package io.effectivelyonce.outbox.row;

import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * An event of a Debezium source connector: a change of one row, or a logical message. It is recognised only by the name
 * of its schema, so that no class of Debezium is needed at run time.
 */
public final class ChangeEvent {
    private static final String ENVELOPE = ".Envelope";
    private static final String POLLED_SOURCE = "io.effectivelyonce.source.Source";

    private final Struct envelope;
    /** The name to use instead of the table; null if the event's source block contains the table name. */
    private final String origin;

    private final ChangeOperation operation;

    private ChangeEvent(Struct envelope, String origin, ChangeOperation operation) {
        this.envelope = envelope;
        this.origin = origin;
        this.operation = operation;
    }

    private ChangeEvent(Struct envelope, String origin) {
        this.envelope = envelope;
        this.origin = origin;
        String code = text(envelope, "op");
        if (code == null) {
            throw new InvalidRowException(reference(RowReference.UNKNOWN_ID), "op", "the code of an operation", "none");
        }
        this.operation = ChangeOperation.of(code);
    }

    /**
     * Whether the record is a change event. False for heartbeats, transaction and schema-change records, flattened rows
     * and records without a schema.
     */
    public static boolean isIn(ConnectRecord<?> record) {
        Schema schema = record.valueSchema();
        return schema != null && schema.name() != null && schema.name().endsWith(ENVELOPE);
    }

    /** The change of a row. */
    public static ChangeEvent of(ConnectRecord<?> record) {
        return new ChangeEvent(envelopeOf(record), null);
    }

    /**
     * An event that is not a change of a row, but has some of its fields, such as {@code op}, {@code source} and
     * {@code ts_ms}.
     *
     * @param origin used instead of the table, which it doesn't have
     */
    public static ChangeEvent of(ConnectRecord<?> record, String origin) {
        return new ChangeEvent(envelopeOf(record), origin);
    }

    /** A replacement for the change event of a row that was extracted from it. */
    static ChangeEvent ofFlattenedRow(Struct row, String table) {
        return new ChangeEvent(row, table, ChangeOperation.OTHER);
    }

    private static Struct envelopeOf(ConnectRecord<?> record) {
        if (record.value() instanceof Struct envelope) {
            return envelope;
        }
        throw new InvalidRowException(
                new RowReference(record.valueSchema().name(), RowReference.UNKNOWN_ID),
                "value",
                "a Struct, as its schema says",
                record.value().getClass().getSimpleName());
    }

    public ChangeOperation operation() {
        return operation;
    }

    /** When the connector processed the change, in milliseconds; null if the envelope doesn't contain it. */
    public Long processedAt() {
        Field field = envelope.schema().field("ts_ms");
        if (field == null || field.schema().type() != Schema.Type.INT64) {
            throw new InvalidRowException(
                    reference(RowReference.UNKNOWN_ID),
                    "ts_ms",
                    "an INT64 field of the change event",
                    field == null ? "no such field" : TypeDescription.type(field.schema()));
        }
        return (Long) envelope.getWithoutDefault("ts_ms");
    }

    /** The row after the change, or null: a truncate has none. */
    public Struct after() {
        return struct("after");
    }

    /** The row before the change, or null. */
    public Struct before() {
        return struct("before");
    }

    /** The source block, which describes the origin of the change, or null. */
    public Struct source() {
        return struct("source");
    }

    /** The captured table as {@code schema.table}; {@code database.table} if the database has no schemas. */
    public String table() {
        if (origin != null) {
            return origin;
        }
        Struct source = source();
        String table = source == null ? null : text(source, "table");
        if (table == null) {
            return envelope.schema().name();
        }
        String schema = text(source, "schema");
        String qualifier = schema == null ? text(source, "db") : schema;
        return qualifier == null ? table : qualifier + "." + table;
    }

    /** The type of the source connector, such as {@code postgresql}; null if the envelope doesn't contain it. */
    public String connector() {
        Struct source = source();
        return source == null ? null : text(source, "connector");
    }

    /** Whether outbox-source has made the event. */
    public boolean isPolled() {
        Struct source = source();
        return source != null && POLLED_SOURCE.equals(source.schema().name());
    }

    public RowReference reference(String eventId) {
        return new RowReference(table(), eventId);
    }

    /** The struct in this field of the event, or null. */
    public Struct struct(String name) {
        Field field = envelope.schema().field(name);
        return field != null && envelope.getWithoutDefault(name) instanceof Struct struct ? struct : null;
    }

    private static String text(Struct struct, String name) {
        Field field = struct.schema().field(name);
        return field != null && struct.getWithoutDefault(name) instanceof String text ? text : null;
    }
}
