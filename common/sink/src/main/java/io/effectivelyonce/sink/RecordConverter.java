package io.effectivelyonce.sink;

import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Converts a record to what the sink writes. Called on the task thread, in offset order per partition.
 *
 * @param <E> what a record is converted to
 */
@FunctionalInterface
public interface RecordConverter<E> {

    /**
     * Converts one record.
     *
     * @throws RecordException if this record is invalid; others are not affected
     */
    Conversion<E> convert(SinkRecord record);

    /** The result: an event, or the decision to skip the record. */
    public sealed interface Conversion<E> {}

    /**
     * An event for the writer.
     *
     * @param bytes about how much memory it takes
     */
    public record Converted<E>(E event, int bytes) implements Conversion<E> {}

    /** The configuration excludes the record: it is counted and skipped. */
    public record Filtered<E>() implements Conversion<E> {}
}
