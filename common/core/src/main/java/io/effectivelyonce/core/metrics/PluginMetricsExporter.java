package io.effectivelyonce.core.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports metrics through the worker, as {@code kafka.connect:type=plugins,connector=C,task=N}. This is the only class
 * that uses an API of Kafka 4.1. On older workers it fails to link when it is first used, and not before.
 */
final class PluginMetricsExporter implements MetricsExporter {
    private static final Logger LOG = LoggerFactory.getLogger(PluginMetricsExporter.class);

    private final PluginMetrics worker;
    private final Map<MetricName, Gauge<Number>> waiting = new LinkedHashMap<>();

    private PluginMetricsExporter(PluginMetrics worker) {
        this.worker = worker;
    }

    static MetricsExporter of(SinkTaskContext context) {
        return new PluginMetricsExporter(context.pluginMetrics());
    }

    static MetricsExporter of(SourceTaskContext context) {
        return new PluginMetricsExporter(context.pluginMetrics());
    }

    @Override
    public void add(Metric metric, String label, Supplier<? extends Number> value) {
        LinkedHashMap<String, String> tags = new LinkedHashMap<>();
        if (!metric.tag().isEmpty()) {
            tags.put(metric.tag(), label);
        }
        MetricName name = worker.metricName(metric.name(), metric.description(), tags);
        Gauge<Number> gauge = (config, now) -> value.get();
        if (!register(name, gauge)) {
            if (waiting.isEmpty()) {
                LOG.warn(
                        "Metrics of a previous run of this task are still registered because it has not stopped yet (an unavailable"
                                + " broker delays that). The metrics of this run will appear when it has.");
            }
            waiting.put(name, gauge);
        }
    }

    /**
     * Registers a metric, and returns false if its name is in use. A worker abandons a task that doesn't stop in time,
     * and may start the same task again. Until the abandoned run has ended, its metrics keep their names, which must
     * not prevent the new run from starting.
     */
    private boolean register(MetricName name, Gauge<Number> gauge) {
        try {
            worker.addMetric(name, gauge);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public void addWaiting() {
        waiting.entrySet().removeIf(each -> register(each.getKey(), each.getValue()));
    }

    /** Does nothing, because the worker removes the metrics when the task ends. */
    @Override
    public void close() {}
}
