package io.effectivelyonce.compatibility.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A case of alert-cases.yml, which explains the fields. */
record AlertCase(Map<?, ?> fields) {
    String name() {
        return fields.get("name").toString();
    }

    String alert() {
        return labels().get("alertname").toString();
    }

    boolean isAlone() {
        return fields.containsKey("alone");
    }

    List<CaseSeries> series() {
        return seriesOf((Map<?, ?>) fields.get("series"));
    }

    static List<CaseSeries> seriesOf(Map<?, ?> valuesBySelector) {
        List<CaseSeries> series = new ArrayList<>();
        valuesBySelector.forEach(
                (selector, values) -> series.add(new CaseSeries(selector.toString(), (List<?>) values)));
        return series;
    }

    /** The minute of the incident. The disturbance comes in the middle of the alert's wait. */
    int incident() {
        return Disturbance.BEGIN - minutes() / 2;
    }

    /** The minute by which the alert must have fired. */
    int deadline(Disturbance disturbance) {
        if (disturbance == Disturbance.PROMETHEUS_DOWN) {
            return disturbance.end() + minutes();
        }
        return incident() + minutes() + disturbance.delay();
    }

    /** promtool's test that the alert has fired between the incident and the deadline, with exactly its labels. */
    Map<String, Object> expectation(Disturbance disturbance) {
        String labels = labels().entrySet().stream()
                .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                .collect(Collectors.joining(", ", "{alertstate=\"firing\", ", "}"));
        int deadline = deadline(disturbance);
        return Map.of(
                "expr", "max_over_time(ALERTS" + labels + "[" + (deadline - incident()) + "m1s])",
                "eval_time", deadline + "m",
                "exp_samples", List.of(Map.of("labels", labels, "value", 1)));
    }

    private Map<?, ?> labels() {
        return (Map<?, ?>) fields.get("alert");
    }

    private int minutes() {
        return (Integer) fields.get("minutes");
    }
}
