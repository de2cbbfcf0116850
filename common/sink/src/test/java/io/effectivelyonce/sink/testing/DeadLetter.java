package io.effectivelyonce.sink.testing;

import org.apache.kafka.connect.sink.SinkRecord;

/** A record that a task has reported to the dead letter queue, with the error. */
public record DeadLetter(SinkRecord record, Throwable error) {
    public String reason() {
        return error.getMessage();
    }
}
