package io.effectivelyonce.sink;

import io.effectivelyonce.core.memory.SizeEstimator;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Decides which parts of a pending record stay in memory, and estimates their size, for all sinks. Only the task thread
 * uses this class.
 *
 * <p>A worker attaches the bytes from Kafka to each record, for the dead letter queue. Its API doesn't expose their
 * length, so it is estimated as the record's length in JSON or as the consumer's average, whichever is larger.
 */
final class RecordMemory {
    /** The memory of the objects that the consumer, Connect and the task have for each record. */
    private static final int RECORD = 440;

    /** The memory of the objects that the consumer and Connect have for each header. */
    private static final int HEADER = 176;

    /** The memory of a dead letter on its way, most of which is the stack traces of two exceptions. */
    private static final int REPORT = 2_500;

    /** The record to keep until it has an outcome, and the memory of that record together with its event. */
    record Kept(SinkRecord record, long bytes) {}

    private final SizeEstimator sizes = new SizeEstimator();
    private long averageFetched;

    void setAverageFetched(long bytes) {
        averageFetched = bytes;
    }

    Kept keep(SinkRecord record, RecordConverter.Converted<?> converted) {
        SinkRecord kept = converted.needsValue() ? record : withoutValue(record);
        long bytes = count(record, kept.value() != null) + converted.bytes();
        // A writer that needs the value encodes it later, and has that copy for as long as the server doesn't respond.
        return new Kept(kept, converted.needsValue() ? bytes + sizes.json() : bytes);
    }

    /** Returns the memory of a record that has no event. */
    long of(SinkRecord record) {
        return count(record, true);
    }

    /** Returns the further memory that a record takes until the dead letter queue has confirmed it. */
    static long ofReport(RecordException error) {
        return REPORT + 2L * error.length();
    }

    private long count(SinkRecord record, boolean withValue) {
        sizes.reset();
        sizes.add(record.keySchema(), record.key());
        long bytes = RECORD;
        for (Header header : record.headers()) {
            bytes += HEADER + header.key().length();
            sizes.add(header.schema(), header.value());
        }
        long keyAndHeaders = sizes.heap();
        sizes.add(record.valueSchema(), record.value());
        long fetched = Math.max(averageFetched, sizes.json() + sizes.schemaJson());
        return bytes + SizeEstimator.ofArray(fetched) + (withValue ? sizes.heap() : keyAndHeaders);
    }

    /**
     * Drops the parsed value, which takes about six times the memory of its JSON. A worker's records are of a subclass
     * that hands the bytes from Kafka on to its copies, and the worker makes dead letters of those bytes. Any other
     * record keeps its value, because its dead letter would be made of that value.
     */
    private static SinkRecord withoutValue(SinkRecord record) {
        SinkRecord copy = record.newRecord(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                null,
                null,
                record.timestamp(),
                record.headers());
        return copy.getClass() == SinkRecord.class ? record : copy;
    }
}
