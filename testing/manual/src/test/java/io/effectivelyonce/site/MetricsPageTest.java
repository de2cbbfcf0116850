package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.limit.InFlightLimit;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import io.effectivelyonce.sink.task.LostRecordDetector;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the tables of the metrics page match the code. {@code -Ddocs.write} writes them. */
@Tag("system")
class MetricsPageTest {
    private static final Path PAGE = Path.of(System.getProperty("project.root"), "docs", "reference/metrics.md");

    @Test
    void itsTablesMatchTheDefinitions() throws Exception {
        String page = Files.readString(PAGE);
        String made = page;
        for (Map.Entry<String, List<Metric>> section : sections().entrySet()) {
            made = withTable(made, section.getKey(), table(section.getValue()));
        }
        if (System.getProperty("docs.write") != null) {
            Files.writeString(PAGE, made);
        }
        assertThat(Files.readString(PAGE))
                .as("write it with mvn -pl testing/manual -am -Dtest=MetricsPageTest"
                        + " -Dsurefire.failIfNoSpecifiedTests=false -Ddocs.write test")
                .isEqualTo(made);
    }

    private static Map<String, List<Metric>> sections() throws ReflectiveOperationException {
        Map<String, List<Metric>> sections = new LinkedHashMap<>();
        sections.put(
                "Every sink",
                Stream.concat(
                                OutcomeMetrics.METRICS.stream(),
                                Stream.of(
                                        TooOldRecordHandler.METRIC,
                                        ReusedOffsetDetector.METRIC,
                                        LostRecordDetector.METRIC,
                                        InFlightLimit.METRIC))
                        .toList());
        List<Metric> jdbc = metrics("io.effectivelyonce.jdbc.writer.WriterMetrics");
        List<Metric> elasticsearch = metrics("io.effectivelyonce.elasticsearch.bulk.BulkMetrics");
        List<Metric> both = jdbc.stream().filter(elasticsearch::contains).toList();
        sections.put("The JDBC and Elasticsearch sinks", both);
        sections.put("dedupe-jdbc-sink", without(jdbc, both));
        sections.put("es-versioned-sink", without(elasticsearch, both));
        sections.put("idempotent-http-sink", metrics("io.effectivelyonce.delivery.DeliveryMetrics"));
        sections.put("outbox-source", metrics("io.effectivelyonce.source.SourceMetrics"));
        return sections;
    }

    private static List<Metric> without(List<Metric> metrics, List<Metric> shared) {
        return metrics.stream().filter(metric -> !shared.contains(metric)).toList();
    }

    /** Reads the definitions by reflection, because they aren't part of the sink's public API. */
    @SuppressWarnings("unchecked") // guaranteed by the type of the field
    private static List<Metric> metrics(String owner) throws ReflectiveOperationException {
        Field field = Class.forName(owner).getDeclaredField("METRICS");
        field.setAccessible(true);
        return (List<Metric>) field.get(null);
    }

    private static String table(List<Metric> metrics) {
        StringBuilder table = new StringBuilder("| metric | tag | meaning |\n| --- | --- | --- |\n");
        for (Metric metric : metrics) {
            table.append("| `%s` | %s | %s |\n"
                    .formatted(
                            metric.name(),
                            metric.tag().isEmpty() ? "" : "`" + metric.tag() + "`",
                            metric.description()));
        }
        return table.toString();
    }

    /** The page with a new table at the beginning of a section. */
    private static String withTable(String page, String section, String table) throws IOException {
        int heading = page.indexOf("\n## " + section + "\n\n| metric ");
        if (heading < 0) {
            throw new IOException(PAGE + " has no section " + section + " that begins with its table");
        }
        int from = page.indexOf("| metric ", heading);
        int until = page.indexOf("\n\n", from) + 1;
        return page.substring(0, from) + table + page.substring(until);
    }
}
