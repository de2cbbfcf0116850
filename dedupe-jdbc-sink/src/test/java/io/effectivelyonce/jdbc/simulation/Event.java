package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.sink.json.MalformedValues;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * An event in the topic. One that occurs twice was sent twice by its producer.
 *
 * @param n its number, id and version
 * @param key the row that it changes
 * @param parent the row that it refers to; 0 for none
 * @param age in days
 */
record Event(int n, int partition, int key, Kind kind, int parent, int age) {
    static final String TOPIC = "orders";

    private static final Schema ROW = schema(Schema.INT32_SCHEMA);
    private static final Schema WRONG_ROW = schema(Schema.STRING_SCHEMA);

    enum Kind {
        VALID,
        /** It is declined if its row has had an odd number of events; see {@link MemoryTable#overdraws}. */
        MAY_OVERDRAW,
        DELETION,
        /** A deletion with the version of the previous event, which has updated the same row. */
        TYING_DELETION,
        /** No statement matches it, or it is a tombstone that deletes nothing. */
        FILTERED,
        /** No record, but a transaction's marker that takes an offset. */
        GAP,
        /** It lacks its id or its version. */
        UNREADABLE,
        /** A value doesn't have the type of its column. */
        WRONG_TYPE,
        /** Its value is not JSON, so the task receives it as bytes. */
        MALFORMED,
        BREAKS_CHECK,
        /** No partition of the table takes it, so that only later records show whose fault that is. */
        NO_PARTITION
    }

    static Event valid(int n, int key) {
        return new Event(n, 0, key, Kind.VALID, 0, 0);
    }

    Event inPartition(int other) {
        return new Event(n, other, key, kind, parent, age);
    }

    /** Returns a valid event of today with the same id. */
    Event corrected() {
        return new Event(n, partition, key, Kind.VALID, 0, 0);
    }

    Event as(Kind other) {
        return new Event(n, partition, key, other, parent, age);
    }

    LocalDate day() {
        return Run.TODAY.minusDays(age);
    }

    /** Returns 0 for the amount that is no number. */
    int amount() {
        return switch (kind) {
            case WRONG_TYPE -> 0;
            case MAY_OVERDRAW -> MemoryTable.LARGE_PAYOUT;
            case BREAKS_CHECK -> MemoryTable.TOO_MUCH;
            case NO_PARTITION -> MemoryTable.IN_NO_PARTITION;
            default -> 1;
        };
    }

    /** Named as by Debezium, whose rows are known to be whole. */
    private static Schema schema(Schema amount) {
        return SchemaBuilder.struct()
                .name("shop.orders.Value")
                .field("n", Schema.INT32_SCHEMA)
                .field("amount", amount)
                .field("parent", Schema.OPTIONAL_INT32_SCHEMA)
                .build();
    }

    boolean isInvalid() {
        return kind.compareTo(Kind.UNREADABLE) >= 0;
    }

    boolean hasEffect() {
        return kind != Kind.FILTERED && kind != Kind.GAP;
    }

    /** Ids don't have the order of their events. */
    UUID id() {
        return new UUID(n * 0x9E3779B97F4A7C15L, n);
    }

    SinkRecord record(long offset, Setup.Mode mode) {
        Instant time = SimulatedScheduler.BEGIN.minus(Duration.ofDays(age));
        ConnectHeaders headers = new ConnectHeaders();
        headers.addString("eventType", kind == Kind.FILTERED ? "Other" : "Changed");
        headers.addLong("time", time.toEpochMilli());
        if (kind != Kind.UNREADABLE) {
            headers.addString("id", id().toString());
            headers.addLong("version", kind == Kind.TYING_DELETION ? n - 1 : n);
        }
        SchemaAndValue value = value(mode);
        return new SinkRecord(
                TOPIC,
                partition,
                Schema.INT32_SCHEMA,
                key,
                value.schema(),
                value.value(),
                offset,
                time.toEpochMilli(),
                TimestampType.CREATE_TIME,
                headers);
    }

    private SchemaAndValue value(Setup.Mode mode) {
        if (kind == Kind.DELETION
                || kind == Kind.TYING_DELETION
                || (kind == Kind.FILTERED && mode != Setup.Mode.STATEMENTS)) {
            return SchemaAndValue.NULL;
        }
        if (kind == Kind.MALFORMED) {
            return MalformedValues.of(new byte[] {'{'}, new DataException("the record is not JSON"));
        }
        Struct row = row();
        return new SchemaAndValue(row.schema(), row);
    }

    private Struct row() {
        Object amount = kind == Kind.WRONG_TYPE ? "many" : amount();
        return new Struct(kind == Kind.WRONG_TYPE ? WRONG_ROW : ROW)
                .put("n", n)
                .put("amount", amount)
                .put("parent", parent == 0 ? null : parent);
    }
}
