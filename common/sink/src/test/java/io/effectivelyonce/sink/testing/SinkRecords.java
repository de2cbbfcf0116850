package io.effectivelyonce.sink.testing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Builds records as a worker delivers them to a sink task: {@code SinkRecords.topic("orders").id(id).value(value)}.
 * {@code value} builds the record, and the next one of the same topic gets the next offset.
 */
public final class SinkRecords {
    /** The default partition. */
    public static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private static final long TIMESTAMP = 1_700_000_000_000L;

    private final String topic;
    private long offset;
    private ConnectHeaders headers = new ConnectHeaders();
    private Schema keySchema = Schema.STRING_SCHEMA;
    private Object key = "key";

    private SinkRecords(String topic) {
        this.topic = topic;
    }

    public static SinkRecords topic(String name) {
        return new SinkRecords(name);
    }

    /** A topic with a unique name, which is also valid for an index. */
    public static SinkRecords newTopic() {
        return topic("products-" + UUID.randomUUID());
    }

    public String name() {
        return topic;
    }

    public SinkRecords offset(long next) {
        offset = next;
        return this;
    }

    /** The event id, in the outbox's header. */
    public SinkRecords id(UUID id) {
        return header("id", id == null ? null : id.toString());
    }

    public SinkRecords version(Object version) {
        return header("version", version);
    }

    /** Null leaves the header out. */
    public SinkRecords header(String name, Object value) {
        if (value != null) {
            headers.add(name, value, value instanceof String ? Schema.STRING_SCHEMA : null);
        }
        return this;
    }

    public SinkRecords key(Object value) {
        key = value;
        keySchema = value instanceof Struct struct
                ? struct.schema()
                : value instanceof Integer
                        ? Schema.INT32_SCHEMA
                        : value instanceof String ? Schema.STRING_SCHEMA : null;
        return this;
    }

    /** The record with this value; null for a tombstone. */
    public SinkRecord value(Object value) {
        SinkRecord record = new SinkRecord(
                topic,
                PARTITION.partition(),
                keySchema,
                key,
                value instanceof Struct struct ? struct.schema() : null,
                value,
                offset++,
                TIMESTAMP,
                TimestampType.CREATE_TIME,
                headers);
        headers = new ConnectHeaders();
        return record;
    }

    /** A product with a version; if that is null, there is no version header. */
    public SinkRecord product(String id, Object version, Object value) {
        key = id;
        return version(version).value(value);
    }

    /** A product whose name contains its version. */
    public SinkRecord product(String id, long version) {
        return product(id, version, Map.of("name", "v" + version));
    }

    public SinkRecord tombstone(String id, Object version) {
        return product(id, version, null);
    }

    /** A mail to a customer, with a new event id. */
    public SinkRecord mail(String customer, String text) {
        return id(UUID.randomUUID()).key(customer).value(text);
    }

    /** Mails {@code 0}, {@code 1} and so on, each to another customer. */
    public List<SinkRecord> mails(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> mail("customer " + number, Integer.toString(number)))
                .toList();
    }

    private static SinkRecords orders(long offset) {
        return topic(PARTITION.topic()).offset(offset);
    }

    /** What StringConverter reads from a key that LongSerializer has written. */
    public static String longAsText(long key) {
        return new String(ByteBuffer.allocate(Long.BYTES).putLong(key).array(), StandardCharsets.UTF_8);
    }

    /** The id of the n-th event. */
    public static UUID id(int n) {
        return UUID.nameUUIDFromBytes(("event " + n).getBytes(StandardCharsets.UTF_8));
    }

    public static SinkRecord event(long offset, UUID id, String type, Object value) {
        return orders(offset).id(id).header("eventType", type).value(value);
    }

    /** A payment of {@code amount}, the event that most tests send. */
    public static SinkRecord payment(long offset, UUID id, Object amount) {
        return event(offset, id, "Paid", Map.of("account", 1, "amount", amount));
    }

    public static SinkRecord record(long offset, ConnectHeaders headers, Object value) {
        SinkRecords orders = orders(offset);
        orders.headers = headers;
        return orders.value(value);
    }

    /** A record with a row; each offset has its own event id. */
    public static SinkRecord row(long offset, Object key, Object value) {
        return row(offset, id((int) offset), key, value, null);
    }

    public static SinkRecord row(long offset, UUID id, Object key, Object value, Object version) {
        return orders(offset).id(id).version(version).key(key).value(value);
    }

    public static SinkRecord versionedRow(long offset, long version, Object key, Object value) {
        return row(offset, id((int) offset), key, value, version);
    }

    public static SinkRecord tombstone(long offset, Object key) {
        return row(offset, key, null);
    }

    /** A value without a schema, whose fields may be null. */
    public static Map<String, Object> fields(Object... namesAndValues) {
        Map<String, Object> fields = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }

    /** The same record in this partition. */
    public static SinkRecord at(TopicPartition partition, SinkRecord record) {
        return new SinkRecord(
                partition.topic(),
                partition.partition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.kafkaOffset(),
                record.timestamp(),
                record.timestampType(),
                record.headers());
    }

    /** The same record with this timestamp, in milliseconds since 1970. */
    public static SinkRecord timestamped(long timestamp, SinkRecord record) {
        return record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                timestamp);
    }

    /** The record's dead letter at this offset of the queue {@code dead}, which has given it the present time. */
    public static SinkRecord restampedDeadLetter(long offset, SinkRecord record) {
        return deadLetter(offset, record, System.currentTimeMillis(), TimestampType.LOG_APPEND_TIME);
    }

    /** The record's dead letter at this offset of the queue {@code dead}, which has kept the record's timestamp. */
    public static SinkRecord deadLetter(long offset, SinkRecord record) {
        return deadLetter(offset, record, record.timestamp(), TimestampType.CREATE_TIME);
    }

    private static SinkRecord deadLetter(long offset, SinkRecord record, Long timestamp, TimestampType type) {
        ConnectHeaders headers = new ConnectHeaders(record.headers());
        headers.addString("__connect.errors.topic", record.topic());
        headers.addString("__connect.errors.partition", record.kafkaPartition().toString());
        headers.addString("__connect.errors.offset", Long.toString(record.kafkaOffset()));
        return new SinkRecord(
                "dead",
                0,
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                offset,
                timestamp,
                type,
                headers);
    }

    /** The same record after a transform has changed its topic. */
    public static SinkRecord renamed(String topic, SinkRecord record) {
        return record.newRecord(
                topic,
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp());
    }

    /** The same record with this key. */
    public static SinkRecord keyed(Object key, SinkRecord record) {
        return record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                key,
                record.valueSchema(),
                record.value(),
                record.timestamp());
    }

    /** Gives the record's key the schema that StringConverter gives it. */
    public static SinkRecord withDecodedKey(SinkRecord record) {
        return record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                Schema.OPTIONAL_STRING_SCHEMA,
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp());
    }
}
