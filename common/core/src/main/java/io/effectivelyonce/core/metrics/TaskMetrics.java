package io.effectivelyonce.core.metrics;

import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of a task. From Kafka 4.1 on the worker shows them as
 * {@code kafka.connect:type=plugins,connector=C,task=N}; on older workers they are
 * {@code io.effectivelyonce:type=plugins,connector=C,task=N}, with the same names and tags. This class is thread-safe.
 */
public final class TaskMetrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskMetrics.class);

    /** Matches Connect's name for the thread of a task. That name is the only way for a task to learn its number. */
    private static final Pattern THREAD = Pattern.compile("task-thread-.*-(\\d+)");

    private final MetricsExporter exporter;
    private WaitingMetrics waiting;
    private boolean closed;
    private boolean exportFailed;

    private TaskMetrics(MetricsExporter exporter) {
        this.exporter = exporter;
    }

    /** Creates the metrics of a sink task, which must call this method from its {@code start}. */
    public static TaskMetrics of(SinkTaskContext context) {
        return of(() -> PluginMetricsExporter.of(context), context::configs);
    }

    /** Creates the metrics of a source task, which must call this method from its {@code start}. */
    public static TaskMetrics of(SourceTaskContext context) {
        return of(() -> PluginMetricsExporter.of(context), context::configs);
    }

    private static TaskMetrics of(Supplier<MetricsExporter> worker, Supplier<Map<String, String>> config) {
        try {
            return new TaskMetrics(worker.get());
        } catch (NoSuchMethodError | NoClassDefFoundError e) {
            LOG.info("This worker doesn't support plugin metrics, which Kafka 4.1 introduced. The task registers them"
                    + " as MBeans in the domain io.effectivelyonce instead.");
            Matcher thread = THREAD.matcher(Thread.currentThread().getName());
            return new TaskMetrics(new JmxMetricsExporter(
                    config.get().getOrDefault("name", "unnamed"), thread.matches() ? thread.group(1) : "0"));
        }
    }

    /** Creates metrics that are not exported, for a task that runs outside a worker. */
    public static TaskMetrics detached() {
        return new TaskMetrics(new MetricsExporter() {
            @Override
            public void add(Metric metric, String label, Supplier<? extends Number> value) {}

            @Override
            public void close() {}
        });
    }

    /** Returns the metrics that show whether any part of the task waits for a server. */
    public synchronized WaitingMetrics waiting() {
        if (waiting == null) {
            waiting = new WaitingMetrics(this);
        }
        return waiting;
    }

    /** Adds a metric without a tag. */
    public void register(Metric metric, Supplier<? extends Number> value) {
        register(metric, "", value);
    }

    /** Adds a metric for one value of its tag. */
    public synchronized void register(Metric metric, String label, Supplier<? extends Number> value) {
        export(() -> exporter.add(metric, label, value));
    }

    /**
     * Adds the metrics whose names were still in use by an earlier run of the same task, if that run has ended. This
     * method must be called regularly.
     */
    public synchronized void registerWaiting() {
        export(exporter::addWaiting);
    }

    /** The worker hands each metric on to its reporters, which may throw. A missing metric must not fail the task. */
    private void export(Runnable registration) {
        if (closed) {
            return;
        }
        try {
            registration.run();
        } catch (RuntimeException e) {
            if (!exportFailed) {
                LOG.warn(
                        "Some task metrics are missing, because the worker rejected them. Check its metric.reporters.",
                        e);
            }
            exportFailed = true;
        }
    }

    /** Removes all metrics. */
    @Override
    public synchronized void close() {
        closed = true;
        exporter.close();
    }
}
