package io.effectivelyonce.endtoend.control;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The event at which a sink crashes. It crashes only once, so that the restarted task can continue. */
final class CrashPoint {
    /** The connectors that have crashed. The worker keeps running when a task fails. */
    private static final Set<String> DIED = ConcurrentHashMap.newKeySet();

    private final String connector;
    private final long offset;

    CrashPoint(String connector, long offset) {
        this.connector = connector;
        this.offset = offset;
    }

    /** Crashes if it is due. This is called where a crash does the most harm. */
    void mayStrike(Event event) {
        if (event.offset() == offset && DIED.add(connector)) {
            throw new CrashError(offset);
        }
    }
}
