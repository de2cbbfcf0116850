package io.effectivelyonce.http.template;

import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.RecordException;
import org.apache.kafka.connect.sink.SinkRecord;

/** A template for the body of a request, in the syntax of the body's format. */
public interface BodyTemplate {

    /**
     * The body for a record.
     *
     * @throws RecordException if the record lacks a value
     */
    String render(SinkRecord record, ValueWriter values);
}
