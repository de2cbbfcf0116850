package io.effectivelyonce.core.metrics;

import java.util.function.Supplier;

/** Makes a task's metrics visible. */
interface MetricsExporter extends AutoCloseable {
    /**
     * Adds a metric.
     *
     * @param label the value of the metric's tag; empty if it has none
     */
    void add(Metric metric, String label, Supplier<? extends Number> value);

    /** Adds the metrics that could not be added so far, if that is possible now. */
    default void addWaiting() {}

    @Override
    void close();
}
