package io.effectivelyonce.cli.connectortest;

import io.effectivelyonce.sink.Outcome;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The record that one line of a test's file describes.
 *
 * @param record the record as a consumer would read it
 * @param retry the same record at an offset after all records of the file, as a producer's retry would produce it
 * @param expected the outcome specified by the line's {@code expect} field
 */
record TestRecord(
        int line,
        ConsumerRecord<byte[], byte[]> record,
        ConsumerRecord<byte[], byte[]> retry,
        Optional<Outcome> expected) {}
