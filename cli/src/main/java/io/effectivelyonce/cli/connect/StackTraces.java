package io.effectivelyonce.cli.connect;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the stack traces that Connect stores for failed tasks and dead letters. */
public final class StackTraces {
    /** Matches the class of a cause in a stack trace. It follows a frame, which a value in a message doesn't. */
    private static final Pattern CAUSE =
            Pattern.compile("(?m)^\t.*\\RCaused by: [\\w.$]*[.$](\\w+(?:Exception|Error))\\b");

    /** A chain of causes can be a cycle. */
    private static final int MAX_CAUSES = 100;

    private StackTraces() {}

    /** Returns the simple name of the root cause's class, which unlike its message can't quote a record. */
    public static Optional<String> rootCause(String trace) {
        return CAUSE.matcher(trace).results().map(cause -> cause.group(1)).reduce((outer, inner) -> inner);
    }

    /** Returns what {@link #rootCause(String)} would find in the trace of a task that this failure has ended. */
    public static String rootCause(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(cause -> cause.getClass().getSimpleName())
                .filter(name -> name.endsWith("Exception") || name.endsWith("Error"))
                .reduce(failure.getClass().getSimpleName(), (outer, inner) -> inner);
    }
}
