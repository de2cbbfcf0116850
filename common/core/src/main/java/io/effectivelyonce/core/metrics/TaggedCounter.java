package io.effectivelyonce.core.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts a metric by the value of its tag; each value appears when it is first counted. This class is thread-safe. */
public final class TaggedCounter {
    private final Metric metric;
    private final TaskMetrics metrics;
    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

    public TaggedCounter(Metric metric, TaskMetrics metrics) {
        this.metric = metric;
        this.metrics = metrics;
    }

    public void add(String label) {
        counts.computeIfAbsent(label, this::begin).increment();
    }

    private LongAdder begin(String label) {
        LongAdder count = new LongAdder();
        metrics.register(metric, label, count::sum);
        return count;
    }
}
