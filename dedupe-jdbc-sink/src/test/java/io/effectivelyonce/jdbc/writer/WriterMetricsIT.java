package io.effectivelyonce.jdbc.writer;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WriterMetricsIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    @Test
    void batchesRejectionsAndTheTimeToTheCommitAreMeasured() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(1), 5), payment(1, id(1), 5), payment(2, id(2), 5_000), payment(3, id(3), "x"));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
            assertThat(task.count(Outcome.REJECTED)).isEqualTo(2);
            assertThat(task.metric("dead-letters-total", "23514")).isEqualTo(1L);
            assertThat(task.metric("dead-letters-total", "22P02")).isEqualTo(1L);
            assertThat(task.metric("batches-total").longValue()).isPositive();
            assertThat(task.metric("batch-ms-avg").doubleValue()).isPositive();
            assertThat(task.metric("batch-ms-max").doubleValue())
                    .isGreaterThanOrEqualTo(task.metric("batch-ms-avg").doubleValue());
            assertThat(task.metric("batch-records-avg").doubleValue()).isBetween(1.0, 2.0);
            assertThat(task.metric("event-to-commit-ms-max").doubleValue()).isGreaterThan(1e10);
            assertThat(task.metric("watermark-lag")).isEqualTo(0L);
            assertThat(task.metric("oldest-pending-ms")).isEqualTo(0L);
            assertThat(task.metric("claims-horizon-ms")).isEqualTo(0L);
        }
    }

    @Test
    void showsWaitAndItsCause() {
        postgres.run("CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql AS"
                + " $$ BEGIN RAISE EXCEPTION 'full' USING ERRCODE = '53100'; END $$");
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(1), 5));
            assertThat(task.metric("waiting")).isEqualTo(0);
            postgres.run("CREATE TRIGGER full_disk BEFORE INSERT ON payments EXECUTE FUNCTION full_disk()");
            task.put(payment(1, id(2), 6));
            await().until(() -> {
                task.put();
                return task.metric("waiting").equals(1)
                        && task.metric("oldest-pending-ms").longValue() > 0;
            });
            assertThat(task.metric("waiting-since-ms").longValue())
                    .isLessThanOrEqualTo(System.currentTimeMillis())
                    .isPositive();
            assertThat(task.metric("watermark-lag")).isEqualTo(1L);
            assertThat(task.metric("retries-total", "53100").longValue()).isPositive();
            postgres.run("DROP TRIGGER full_disk ON payments");
            task.awaitOutcomes();
            assertThat(task.metric("waiting")).isEqualTo(0);
            assertThat(task.metric("waiting-since-ms")).isEqualTo(0L);
        }
    }

    @Test
    void thePageNamesEveryMetricWithItsTagAndDescription() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("project.root"), "docs", "reference/metrics.md"));
        List<Metric> metrics = Stream.concat(OutcomeMetrics.METRICS.stream(), WriterMetrics.METRICS.stream())
                .toList();
        for (Metric metric : metrics) {
            assertThat(page)
                    .contains("| `" + metric.name() + "` | "
                            + (metric.tag().isEmpty() ? "" : "`" + metric.tag() + "`") + " | " + metric.description()
                            + " |");
        }
    }
}
