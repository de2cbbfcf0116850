package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.output.Texts;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes the results of {@code status} in Prometheus' text format. They include figures that only Kafka knows and no
 * worker exports.
 */
public final class PrometheusText {
    /** The lines of each metric by its name, because the format requires that they stand together. */
    private final Map<String, StringBuilder> metrics = new LinkedHashMap<>();

    public PrometheusText(Instant time, List<ConnectorStatus> connectors) {
        add("status_time_seconds", "", time.getEpochSecond());
        connectors.forEach(this::add);
    }

    private void add(ConnectorStatus status) {
        String name = status.connector.name();
        String label = "{connector=\"" + name.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n") + "\"";
        add("state", label + ",state=\"" + Texts.word(status.health.state()) + "\"}", 1);
        status.lag.ifPresent(lag -> add("lag", label + "}", lag));
        status.gauges.forEach((gauge, value) -> add(gauge.name().toLowerCase(Locale.ROOT), label + "}", value));
        // Alerts follow this metric and not the state, and a task that runs nowhere has no metrics of its own.
        Stream.of(Notice.Kind.values())
                .filter(kind -> status.isUrgent(kind) || (kind == Notice.Kind.STALLED && status.isStalled()))
                .forEach(kind -> add("needs_attention", label + ",kind=\"" + Texts.word(kind) + "\"}", 1));
    }

    private void add(String name, String labels, long value) {
        String metric = "effectively_once_" + name;
        metrics.computeIfAbsent(metric, absent -> new StringBuilder("# TYPE " + metric + " gauge\n"))
                .append(metric + labels + " " + value + "\n");
    }

    @Override
    public String toString() {
        return String.join("", metrics.values());
    }
}
