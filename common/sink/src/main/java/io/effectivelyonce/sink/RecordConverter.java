package io.effectivelyonce.sink;

import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Converts a record to what the sink writes. The converter is called on the task thread, in offset order per partition.
 *
 * @param <E> what a record is converted to
 */
@FunctionalInterface
public interface RecordConverter<E> {

    /**
     * Converts one record.
     *
     * @throws RecordException if this record is invalid; other records are not affected
     */
    Conversion<E> convert(SinkRecord record);

    /** Returns whether each record writes or deletes a row or document, whatever its type. */
    default boolean storesEveryRecord() {
        return false;
    }

    /** The result of a conversion is either an event or the decision to skip the record. */
    public sealed interface Conversion<E> {}

    /**
     * An event for the writer.
     *
     * @param bytes the memory that the event and the writer need in addition to the record, which the task counts
     * @param needsValue whether the event or the writer refers to the record's value; if not, the task frees the value
     */
    public record Converted<E>(E event, long bytes, boolean needsValue) implements Conversion<E> {
        public Converted(E event, long bytes) {
            this(event, bytes, true);
        }
    }

    /** The configuration excludes the record: it is counted and skipped. */
    public record Filtered<E>() implements Conversion<E> {}
}
