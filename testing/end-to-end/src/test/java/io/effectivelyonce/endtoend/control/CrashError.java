package io.effectivelyonce.endtoend.control;

import org.apache.kafka.connect.errors.ConnectException;

/** Simulates the crash of a task. */
final class CrashError extends ConnectException {
    private static final long serialVersionUID = 1L;

    CrashError(long offset) {
        super("Simulated crash at offset " + offset + " because of sink.crashes.at");
    }
}
