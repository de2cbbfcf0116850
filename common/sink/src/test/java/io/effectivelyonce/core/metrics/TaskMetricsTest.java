package io.effectivelyonce.core.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.effectivelyonce.sink.testing.FakePluginMetrics;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.LogCapture;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This test is not in common/core, because it needs the context of a sink's task. */
class TaskMetricsTest {
    private static final Metric TOTAL = Metric.of("batches-total", "Batches.");
    private static final Metric RETRIES = Metric.by("cause", "retries-total", "Retries.");

    private static final Map<String, String> NAMED = Map.of("name", "orders: all");

    private final MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();

    /** The errors on Kafka 3.7 to 4.0, whose context has no such method. */
    private static Stream<Error> olderWorkers() {
        return Stream.of(new NoSuchMethodError("pluginMetrics"), new NoClassDefFoundError("PluginMetrics"));
    }

    private static TaskMetrics onOlderWorker(Error missing) {
        return TaskMetrics.of(new FakeSinkTaskContext(NAMED).withoutPluginMetrics(missing));
    }

    @Test
    void aMetricThatTheWorkerRefusesIsLoggedAndStopsNothing() {
        SinkTaskContext refusing =
                refusingEverything(SinkTaskContext.class, refusingEverything(PluginMetrics.class, null));
        TaggedCounter retries = new TaggedCounter(RETRIES, TaskMetrics.of(refusing));

        assertThat(LogCapture.during(() -> retries.add("40P01"))).contains("Some task metrics are missing");
    }

    /** An object whose methods all throw, except that {@code pluginMetrics} returns the given metrics. */
    private static <T> T refusingEverything(Class<T> type, PluginMetrics metrics) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("pluginMetrics")) {
                        return metrics;
                    }
                    throw new IllegalStateException("a reporter has failed");
                }));
    }

    @Test
    void aNewWorkerExportsTheMetrics() {
        FakeSinkTaskContext context = new FakeSinkTaskContext(NAMED);
        TaskMetrics metrics = TaskMetrics.of(context);
        metrics.register(TOTAL, () -> 3);
        new TaggedCounter(RETRIES, metrics).add("40P01");

        assertThat(context.metrics().names())
                .extracting(MetricName::name, MetricName::tags)
                .containsExactlyInAnyOrder(
                        tuple("batches-total", Map.of()), tuple("retries-total", Map.of("cause", "40P01")));
        assertThat(context.metrics().value("batches-total", "")).hasValue(3);
        assertThat(context.metrics().value("retries-total", "40P01")).hasValue(1L);
    }

    @Test
    void metricsWhoseNamesAnEarlierRunUsesAppearWhenItHasEnded() {
        FakeSinkTaskContext context = new FakeSinkTaskContext(NAMED);
        FakePluginMetrics worker = context.metrics();
        TaskMetrics earlier = TaskMetrics.of(context);
        earlier.register(TOTAL, () -> 3);
        TaskMetrics next = TaskMetrics.of(context);
        next.register(TOTAL, () -> 4);
        next.register(RETRIES, "40P01", () -> 1);
        next.registerWaiting();
        assertThat(worker.names()).hasSize(2);
        assertThat(worker.value("batches-total", "")).hasValue(3);

        worker.removeAll("batches-total");
        next.registerWaiting();
        assertThat(worker.value("batches-total", "")).hasValue(4);
        next.registerWaiting();
        assertThat(worker.names()).hasSize(2);
    }

    @ParameterizedTest
    @MethodSource("olderWorkers")
    void onAnOlderWorkerTheMetricsAreMBeansWithTheSameNames(Error missing) throws Exception {
        Thread.currentThread().setName("task-thread-orders: all-7");
        ObjectName plain = new ObjectName("io.effectivelyonce:type=plugins,connector=\"orders: all\",task=7");
        ObjectName tagged =
                new ObjectName("io.effectivelyonce:type=plugins,connector=\"orders: all\",task=7,cause=40P01");
        TaskMetrics metrics = onOlderWorker(missing);
        metrics.register(TOTAL, () -> 3);
        TaggedCounter retries = new TaggedCounter(RETRIES, metrics);
        retries.add("40P01");
        retries.add("40P01");

        assertThat(jmx.getAttribute(plain, "batches-total")).isEqualTo(3);
        assertThat(jmx.getAttribute(tagged, "retries-total")).isEqualTo(2L);
        assertThat(jmx.getMBeanInfo(plain).getAttributes()[0].getDescription()).isEqualTo("Batches.");

        // the previous run ends late
        TaskMetrics next = onOlderWorker(missing);
        next.register(TOTAL, () -> 4);
        assertThat(jmx.getAttribute(plain, "batches-total")).isEqualTo(4);
        metrics.close();
        retries.add("08006");
        assertThat(jmx.getAttribute(plain, "batches-total")).isEqualTo(4);
        next.close();
        assertThat(jmx.queryNames(new ObjectName("io.effectivelyonce:*"), null)).isEmpty();
    }
}
