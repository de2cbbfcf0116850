package io.effectivelyonce.elasticsearch.bulk;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** The metrics of bulk requests. */
class BulkMetricsTest {
    private final SinkRecords topic = SinkRecords.newTopic();

    @Test
    void bulksAreCountedWithTheirSizeAndTime() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(FakeElasticsearch::allApplied);
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            assertThat(task.metric("batches-total").longValue()).isZero();
            task.write(topic.product("p1", 1), topic.product("p2", 1));
            assertThat(task.metric("batches-total").longValue()).isEqualTo(1);
            assertThat(task.metric("batch-records-avg").doubleValue()).isEqualTo(2);
            assertThat(task.metric("batch-bytes-avg").longValue())
                    .isPositive()
                    .isEqualTo(task.metric("bytes-total").longValue());
            assertThat(task.metric("batch-ms-max").doubleValue()).isPositive();
            assertThat(task.metric("batches-in-flight").longValue()).isZero();
        }
    }

    @Test
    void waitingRecordsAreShownWithTheCauseUntilTheySucceed() throws IOException {
        AtomicBoolean busy = new AtomicBoolean(true);
        try (FakeElasticsearch server = new FakeElasticsearch(bulk ->
                        busy.get() ? FakeElasticsearch.items(bulk, sent -> 429) : FakeElasticsearch.allApplied(bulk));
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.put(topic.product("p1", 1));
            await().until(() -> task.metric("waiting").longValue() == 1);
            task.poll();
            assertThat(task.metric("waiting-since-ms").longValue()).isPositive();
            assertThat(task.metric("retries-total", "429").longValue()).isPositive();
            await().until(() -> task.metric("oldest-pending-ms").longValue() > 0);
            busy.set(false);
            task.awaitOutcomes();
            await().until(() -> task.metric("waiting").longValue() == 0);
            assertThat(task.metric("waiting-since-ms").longValue()).isZero();
        }
    }

    @Test
    void supersededRecordsAreCounted() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(FakeElasticsearch::allApplied);
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 2), topic.product("p1", 3), topic.product("p1", 1));
            assertThat(task.metric("superseded-total").longValue()).isEqualTo(2);
            assertThat(task.metric("records-total", "applied").longValue()).isEqualTo(2);
            assertThat(task.metric("records-total", "stale").longValue()).isEqualTo(1);
        }
    }

    @Test
    void rejectedRecordsAreCountedByTheServersErrorType() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> FakeElasticsearch.items(bulk, sent -> 400));
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 1));
            assertThat(task.metric("dead-letters-total", "some_exception").longValue())
                    .isEqualTo(1);
        }
    }

    @Test
    void newWorkersShowEveryMetricAndOldOnesHaveAnMBeanOfTheTask() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> FakeElasticsearch.items(
                        bulk,
                        sent -> requests.incrementAndGet() == 1
                                ? 429
                                : sent.id().equals("bad") ? 400 : 200));
                SinkTaskHarness onNew = TestConfigs.start(server.url(), Map.of());
                SinkTaskHarness onOld = TestConfigs.startOnOldWorker(server.url(), Map.of("name", "old"))) {
            for (SinkTaskHarness task : List.of(onNew, onOld)) {
                requests.set(0);
                task.write(topic.product("p1", 1));
                task.write(topic.product("bad", 1));
            }
            Map<String, String> labels = Map.of("outcome", "applied", "reason", "some_exception", "cause", "429");
            for (Metric metric : Stream.concat(OutcomeMetrics.METRICS.stream(), BulkMetrics.METRICS.stream())
                    .toList()) {
                String label = labels.getOrDefault(metric.tag(), "");
                assertThat(onNew.metric(metric.name(), label)).isNotNull();
                assertThat(bean(metric, label)).as(metric.name()).isInstanceOf(Number.class);
            }
            assertThat((Long) bean(BulkMetrics.METRICS.get(0), "")).isEqualTo(3);
        }
        assertThat(ManagementFactory.getPlatformMBeanServer()
                        .queryNames(new ObjectName("io.effectivelyonce:connector=old,*"), null))
                .isEmpty();
    }

    private static Object bean(Metric metric, String label) throws JMException {
        String tag = label.isEmpty() ? "" : "," + metric.tag() + "=" + label;
        return ManagementFactory.getPlatformMBeanServer()
                .getAttribute(
                        new ObjectName("io.effectivelyonce:type=plugins,connector=old,task=0" + tag), metric.name());
    }

    @Test
    void thePageHasEachMetricWithItsDescription() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference/metrics.md"));
        assertThat(BulkMetrics.METRICS)
                .allSatisfy(metric -> assertThat(page)
                        .contains("| `" + metric.name() + "` | "
                                + (metric.tag().isEmpty() ? "" : "`" + metric.tag() + "`") + " | "
                                + metric.description() + " |"));
    }
}
