package io.effectivelyonce.sink.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions. The limit is so long that only a failure reaches it, even if the machine is busy. */
public final class Waiting {
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private Waiting() {}

    /** Checks the condition in the test's own thread, because a task may be used by only one thread. */
    public static ConditionFactory await() {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread();
    }

    /** Waits for this time, in which the condition must always hold. */
    public static ConditionFactory awaitDuring(Duration time) {
        return await().during(time).atMost(time.plus(LIMIT));
    }
}
