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

    /** Tries again to add the metrics whose names were still in use by an earlier run of the task. */
    default void addWaiting() {}

    @Override
    void close();
}
