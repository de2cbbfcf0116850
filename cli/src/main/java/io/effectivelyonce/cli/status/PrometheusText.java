package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.output.Texts;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The answers of {@code status} in Prometheus' text format, for what only Kafka knows and no worker shows. */
public final class PrometheusText {
    /** The format wants the lines of a metric together. */
    private final Map<String, StringBuilder> metrics = new LinkedHashMap<>();

    public PrometheusText(Instant time) {
        add("status_time_seconds", "", time.getEpochSecond());
    }

    public void add(String connector, Health health) {
        String label = "connector=\""
                + connector.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
        add("state", "{" + label + ",state=\"" + Texts.word(health.state()) + "\"}", 1);
        health.lag().ifPresent(lag -> add("lag", "{" + label + "}", lag));
        health.figures()
                .forEach((figure, value) -> add(figure.name().toLowerCase(Locale.ROOT), "{" + label + "}", value));
        for (Notice notice : health.notices()) {
            if (notice.urgent()) {
                add("needs_attention", "{" + label + ",kind=\"" + Texts.word(notice.kind()) + "\"}", 1);
            }
        }
    }

    private void add(String name, String labels, Number value) {
        String metric = "effectively_once_" + name;
        metrics.computeIfAbsent(metric, absent -> new StringBuilder("# TYPE " + metric + " gauge\n"))
                .append(metric + labels + " " + value + "\n");
    }

    @Override
    public String toString() {
        return String.join("", metrics.values());
    }
}
