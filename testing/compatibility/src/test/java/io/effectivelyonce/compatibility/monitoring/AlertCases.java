package io.effectivelyonce.compatibility.monitoring;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Turns the table in alert-cases.yml into tests for promtool. */
final class AlertCases {
    /** A series that is 1 while Prometheus is down. promtool can't stop, so the rules must yield nothing meanwhile. */
    static final String DOWN = "prometheus_is_down";

    private static final int NEVER = Integer.MAX_VALUE;

    /** The longest time after a gap at which a rule compares a counter with its value in that gap. */
    private static final int AFTERMATH = 65;

    private final List<CaseSeries> always;
    private final List<AlertCase> cases = new ArrayList<>();

    AlertCases() throws IOException {
        Map<String, Object> table = RuleTests.yaml(RuleTests.FOLDER.resolve("alert-cases.yml"));
        always = AlertCase.seriesOf((Map<?, ?>) table.get("always"));
        ((List<?>) table.get("cases")).forEach(fields -> cases.add(new AlertCase((Map<?, ?>) fields)));
    }

    List<AlertCase> all() {
        return cases;
    }

    /** The metrics in the input of the cases. */
    Set<String> metrics() {
        Set<String> metrics = new TreeSet<>();
        always.forEach(series -> metrics.add(series.selector().replaceFirst("\\{.*", "")));
        for (AlertCase each : cases) {
            each.series().forEach(series -> metrics.add(series.selector().replaceFirst("\\{.*", "")));
        }
        return metrics;
    }

    /** The test that no alert fires if no case has its incident. */
    Map<String, Object> withoutIncidents(Disturbance disturbance) {
        int end = disturbance.end() + AFTERMATH;
        Map<String, List<Map<String, String>>> input = background(disturbance, end);
        for (AlertCase each : cases) {
            each.series().forEach(series -> input.put(series.selector(), series.input(disturbance, NEVER, end)));
        }
        Map<String, Object> silence = Map.of(
                "expr", "max_over_time(ALERTS{alertstate=\"firing\"}[" + (end - Disturbance.BEGIN + 1) + "m])",
                "eval_time", end + "m",
                "exp_samples", List.of());
        return test("no incident", input, List.of(silence));
    }

    /** The test that these cases raise their alerts in time. */
    Map<String, Object> withIncidents(List<AlertCase> together, Disturbance disturbance) {
        int end = together.stream()
                .mapToInt(each -> each.deadline(disturbance))
                .max()
                .orElseThrow();
        Map<String, List<Map<String, String>>> input = background(disturbance, end);
        List<Map<String, Object>> expectations = new ArrayList<>();
        for (AlertCase each : together) {
            for (CaseSeries series : each.series()) {
                input.put(series.selector(), series.input(disturbance, each.incident(), end));
            }
            expectations.add(each.expectation(disturbance));
        }
        return test(together.size() == 1 ? together.get(0).name() : "incidents of connectors", input, expectations);
    }

    /** The input that every test has, by selector, so that a case can replace a series. */
    private Map<String, List<Map<String, String>>> background(Disturbance disturbance, int end) {
        Map<String, List<Map<String, String>>> input = new LinkedHashMap<>();
        always.forEach(series -> input.put(series.selector(), series.input(disturbance, NEVER, end)));
        if (disturbance == Disturbance.PROMETHEUS_DOWN) {
            // It ends a minute before the first scrape.
            String values =
                    "_ ".repeat(Disturbance.BEGIN) + "1 ".repeat(disturbance.end() - Disturbance.BEGIN - 1) + "stale";
            input.put(DOWN, List.of(Map.of("series", DOWN, "values", values)));
        }
        return input;
    }

    private static Map<String, Object> test(
            String name, Map<String, List<Map<String, String>>> input, List<Map<String, Object>> expectations) {
        return Map.of(
                "name",
                name,
                "interval",
                "1m",
                "input_series",
                input.values().stream().flatMap(List::stream).toList(),
                "promql_expr_test",
                expectations);
    }
}
