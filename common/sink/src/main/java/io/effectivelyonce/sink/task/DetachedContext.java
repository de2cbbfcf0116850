package io.effectivelyonce.sink.task;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkTaskContext;

/**
 * The context for a task that the CLI runs, which has no worker and no consumer. It keeps the reason of the last
 * rejection.
 */
final class DetachedContext implements SinkTaskContext {
    private final Map<String, String> props;
    private final Set<TopicPartition> assignment = new HashSet<>();
    private String rejection = "";

    DetachedContext(Map<String, String> props) {
        this.props = props;
    }

    /** Assigns the partition, and returns whether it was not assigned before. */
    boolean assign(TopicPartition partition) {
        return assignment.add(partition);
    }

    String rejection() {
        return rejection;
    }

    @Override
    public ErrantRecordReporter errantRecordReporter() {
        return (record, error) -> {
            rejection = error.getMessage();
            return CompletableFuture.completedFuture(null);
        };
    }

    @Override
    public Map<String, String> configs() {
        return props;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return assignment;
    }

    @Override
    public void offset(Map<TopicPartition, Long> offsets) {}

    @Override
    public void offset(TopicPartition partition, long offset) {}

    @Override
    public void timeout(long millis) {}

    @Override
    public void pause(TopicPartition... partitions) {}

    @Override
    public void resume(TopicPartition... partitions) {}

    @Override
    public void requestCommit() {}

    @Override
    public PluginMetrics pluginMetrics() {
        throw new UnsupportedOperationException("there is no worker that shows metrics");
    }
}
