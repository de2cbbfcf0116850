package io.effectivelyonce.core.metrics;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Shows whether any part of a task waits for a server, and since when. This class is thread-safe. */
public final class WaitingMetrics {
    public static final Metric WAITING = Metric.of(
            "waiting",
            "1 while records are waiting for a failing server, index or request, or for a slow" + " transaction.");
    public static final Metric SINCE = Metric.of("waiting-since-ms", "When the wait began, in epoch milliseconds.");

    /** Records count as waiting once their transaction has taken this long. */
    public static final Duration SLOW_TRANSACTION = Duration.ofSeconds(30);

    /** A wait, and when it began in milliseconds since 1970. */
    public record Wait(long since, WaitCause cause, Optional<WaitOrigin> origin) {}

    private final List<Supplier<Wait>> parts = new CopyOnWriteArrayList<>();

    public WaitingMetrics(TaskMetrics metrics) {
        metrics.register(WAITING, () -> since() == 0 ? 0 : 1);
        metrics.register(SINCE, this::since);
    }

    /**
     * Registers a part of the task that can wait. The supplier returns when the wait began, in milliseconds since 1970,
     * or 0 if the part is not waiting.
     */
    public void add(LongSupplier since) {
        add(since, () -> WaitCause.OTHER);
    }

    /** Registers a part of the task that can wait, with a supplier of the cause of its wait. */
    public void add(LongSupplier since, Supplier<WaitCause> cause) {
        add(since, cause, Optional::empty);
    }

    /** Registers a part of the task that can wait, with suppliers of the cause, the server and its response. */
    public void add(LongSupplier since, Supplier<WaitCause> cause, Supplier<Optional<WaitOrigin>> origin) {
        parts.add(() -> new Wait(since.getAsLong(), cause.get(), origin.get()));
    }

    public Optional<Wait> longest() {
        return parts.stream()
                .map(Supplier::get)
                .filter(wait -> wait.since() != 0)
                .min(Comparator.comparingLong(Wait::since));
    }

    private long since() {
        return longest().map(Wait::since).orElse(0L);
    }
}
