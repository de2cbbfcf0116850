package io.effectivelyonce.sink.testing;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;

/**
 * Publishes the metric {@code records-lead} in JMX, as a real consumer does. A task learns from it where a partition
 * begins.
 */
final class RecordsLead implements AutoCloseable {
    private final Metrics metrics = new Metrics(
            new MetricConfig(), List.of(new JmxReporter()), Time.SYSTEM, new KafkaMetricsContext("kafka.consumer"));

    RecordsLead(String clientId, TopicPartition partition, double lead) {
        Map<String, String> tags = Map.of(
                "client-id",
                clientId,
                "topic",
                partition.topic(),
                "partition",
                Integer.toString(partition.partition()));
        Gauge<Double> value = (config, now) -> lead;
        metrics.addMetric(metrics.metricName("records-lead", "consumer-fetch-manager-metrics", tags), value);
    }

    @Override
    public void close() {
        metrics.close();
    }
}
