package io.effectivelyonce.sink.testing;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.MetricValueProvider;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.Sensor;

/** The metrics of a task in a worker. A name that is in use is refused, and only the worker removes metrics. */
public final class FakePluginMetrics implements PluginMetrics {
    private final Map<MetricName, Gauge<?>> gauges = new ConcurrentHashMap<>();

    /** The value of a metric; empty if the task has not registered it. */
    public Optional<Number> value(String name, String tag) {
        return gauges.entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name)
                        && String.join(" ", metric.getKey().tags().values()).equals(tag))
                .map(metric -> (Number) metric.getValue().value(null, 0))
                .findFirst();
    }

    public Set<MetricName> names() {
        return Set.copyOf(gauges.keySet());
    }

    /** To be called when the task that registered this metric has ended. */
    public void removeAll(String name) {
        gauges.keySet().removeIf(metric -> metric.name().equals(name));
    }

    @Override
    @SuppressWarnings("NonApiType") // Connect's interface requires it
    public MetricName metricName(String name, String description, LinkedHashMap<String, String> tags) {
        return new MetricName(name, "plugins", description, tags);
    }

    @Override
    public void addMetric(MetricName name, MetricValueProvider<?> provider) {
        if (gauges.putIfAbsent(name, (Gauge<?>) provider) != null) {
            throw new IllegalArgumentException("A metric named '" + name + "' already exists");
        }
    }

    @Override
    public void removeMetric(MetricName name) {
        throw new UnsupportedOperationException("the worker removes metrics on its own");
    }

    @Override
    public Sensor addSensor(String name) {
        throw new UnsupportedOperationException("counts need no sensor");
    }

    @Override
    public void removeSensor(String name) {
        throw new UnsupportedOperationException("counts need no sensor");
    }
}
