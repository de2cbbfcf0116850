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

    /** The result of a conversion is either an event or the decision to skip the record. */
    public sealed interface Conversion<E> {}

    /**
     * An event for the writer.
     *
     * @param bytes the approximate memory that the event takes
     */
    public record Converted<E>(E event, int bytes) implements Conversion<E> {}

    /** The configuration excludes the record: it is counted and skipped. */
    public record Filtered<E>() implements Conversion<E> {}
}
