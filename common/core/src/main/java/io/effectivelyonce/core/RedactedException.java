package io.effectivelyonce.core;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A copy of an unexpected exception that is safe to log. It has the classes and stack frames of the exception, of all
 * its causes and of its suppressed exceptions. It has none of their messages, because those may quote a value or a
 * secret.
 */
public final class RedactedException extends Exception {
    private static final long serialVersionUID = 1L;

    private RedactedException(Throwable original, Set<Throwable> copied) {
        super(original.getClass().getName());
        setStackTrace(original.getStackTrace());
        copied.add(original);
        if (original.getCause() != null && !copied.contains(original.getCause())) {
            initCause(new RedactedException(original.getCause(), copied));
        }
        for (Throwable suppressed : original.getSuppressed()) {
            if (!copied.contains(suppressed)) {
                addSuppressed(new RedactedException(suppressed, copied));
            }
        }
    }

    /** Returns the copy, whose message is the name of the original's class. */
    public static RedactedException of(Throwable original) {
        return new RedactedException(original, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /**
     * Returns the error with which a task fails at an unexpected exception. The copy is suppressed and not the cause,
     * because operators and the CLI read the last cause in a task's status as the reason.
     */
    public static ConnectException taskFailure(String message, Throwable original) {
        ConnectException failure = new ConnectException(message);
        failure.addSuppressed(of(original));
        return failure;
    }

    /** Returns the stack trace with all causes, as a log would show it. */
    public String stackTraceText() {
        StringWriter text = new StringWriter();
        printStackTrace(new PrintWriter(text));
        return text.toString().stripTrailing();
    }
}
