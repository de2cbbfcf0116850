package io.effectivelyonce.cli.kafka;

import io.effectivelyonce.sink.Coordinates;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** The position of a record in Kafka, written as {@code TOPIC:PARTITION:OFFSET}. */
public record RecordPosition(TopicPartition partition, long offset) {
    private static final Pattern TEXT = Pattern.compile("([\\w.-]+):(\\d{1,9}):(\\d{1,18})");

    public static RecordPosition of(ConsumerRecord<?, ?> record) {
        return new RecordPosition(new TopicPartition(record.topic(), record.partition()), record.offset());
    }

    public static Optional<RecordPosition> parse(String text) {
        return Optional.of(TEXT.matcher(text)).filter(Matcher::matches).map(RecordPosition::matched);
    }

    /** Returns the position of the record that a sink's error message names at its beginning. */
    public static Optional<RecordPosition> namedIn(String message) {
        return Optional.of(Coordinates.IN_MESSAGE.matcher(message))
                .filter(Matcher::lookingAt)
                .map(RecordPosition::matched);
    }

    public static String removedFrom(String message) {
        return Coordinates.IN_MESSAGE.matcher(message).replaceFirst("");
    }

    private static RecordPosition matched(Matcher parts) {
        return new RecordPosition(
                new TopicPartition(parts.group(1), Integer.parseInt(parts.group(2))), Long.parseLong(parts.group(3)));
    }

    /** Returns the range that contains only this offset. */
    public OffsetRange range() {
        return new OffsetRange(partition, offset, offset + 1);
    }

    /** Builds a consumer record that has this position. */
    public ConsumerRecord<byte[], byte[]> record(long timestamp, byte[] key, byte[] value, List<Header> headers) {
        return record(timestamp, TimestampType.CREATE_TIME, key, value, headers);
    }

    private ConsumerRecord<byte[], byte[]> record(
            long timestamp, TimestampType type, byte[] key, byte[] value, List<Header> headers) {
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                offset,
                timestamp,
                type,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                key,
                value,
                new RecordHeaders(headers),
                Optional.empty());
    }

    /** Returns a copy of the record with another value. */
    public static ConsumerRecord<byte[], byte[]> withValue(ConsumerRecord<byte[], byte[]> record, byte[] value) {
        List<Header> headers = List.of(record.headers().toArray());
        return of(record).record(record.timestamp(), record.timestampType(), record.key(), value, headers);
    }

    /**
     * Returns a copy of a dead letter's record that is marked as possibly having the DLQ's timestamp. The copy has a
     * timestamp without a type, which no record from Kafka has.
     */
    public static ConsumerRecord<byte[], byte[]> restamped(ConsumerRecord<byte[], byte[]> record) {
        List<Header> headers = List.of(record.headers().toArray());
        return of(record)
                .record(record.timestamp(), TimestampType.NO_TIMESTAMP_TYPE, record.key(), record.value(), headers);
    }

    /**
     * Returns about how much memory the record takes. This reads its headers, which until then keep the whole buffer of
     * Kafka's response in memory.
     */
    public static int bytesOf(ConsumerRecord<byte[], byte[]> record) {
        int bytes = 200 + length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            bytes += 100 + header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    public static boolean isRestamped(ConsumerRecord<?, ?> record) {
        return record.timestampType() == TimestampType.NO_TIMESTAMP_TYPE && record.timestamp() >= 0;
    }

    @Override
    public String toString() {
        return partition.topic() + ":" + partition.partition() + ":" + offset;
    }

    /** Returns whether this position is earlier in the same partition. */
    public boolean precedes(RecordPosition other) {
        return partition.equals(other.partition) && offset < other.offset;
    }
}
