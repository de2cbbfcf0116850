package io.effectivelyonce.benchmarks.overload;

import java.sql.SQLException;
import java.util.Map;

/**
 * A server that is slow, or that fails at some requests. It waits instead of computing, so several can be measured at
 * once.
 */
interface SlowServer extends AutoCloseable {
    /**
     * The options of a sink that writes to it: the defaults, except for a time-out that is shortened like the server's
     * times.
     */
    Map<String, String> sinkOptions();

    /** The records that it finishes in a second while it is slow. */
    double capacity() throws SQLException;

    /**
     * Whether it is too slow for the sink's defaults, so that the first requests time out and the limit has to fall.
     */
    default boolean needsLessWork() {
        return true;
    }

    void becomeFast() throws SQLException;

    @Override
    void close();
}
