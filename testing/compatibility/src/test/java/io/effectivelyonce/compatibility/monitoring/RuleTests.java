package io.effectivelyonce.compatibility.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The tests of the alert rules that promtool runs. */
record RuleTests(List<Map<String, Object>> tests) {
    static final Path FOLDER =
            Path.of(System.getProperty("project.root"), "testing/compatibility/src/test/resources/monitoring");

    static final List<Path> FILES = List.of(
            FOLDER.resolve("alerts-test.yml"),
            FOLDER.resolve("alerts-of-claims-test.yml"),
            FOLDER.resolve("alerts-of-kafka-test.yml"),
            FOLDER.resolve("alerts-of-sources-test.yml"),
            FOLDER.resolve("alerts-of-gaps-test.yml"));

    static RuleTests read() throws IOException {
        return read(FILES);
    }

    @SuppressWarnings("unchecked") // promtool refuses files with another structure
    static RuleTests read(List<Path> files) throws IOException {
        List<Map<String, Object>> tests = new ArrayList<>();
        for (Path file : files) {
            tests.addAll((List<Map<String, Object>>) yaml(file).get("tests"));
        }
        return new RuleTests(tests);
    }

    static Map<String, Object> yaml(Path file) throws IOException {
        return new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(file));
    }

    /** The alerts that have a test whose expected result fulfils the condition. */
    Set<String> alerts(Predicate<List<?>> expected) {
        Set<String> alerts = new TreeSet<>();
        each("alert_rule_test")
                .filter(test -> expected.test((List<?>) test.getOrDefault("exp_alerts", List.of())))
                .forEach(test -> alerts.add(test.get("alertname").toString()));
        return alerts;
    }

    /** The metrics in the input of the tests. */
    Set<String> metrics() {
        Set<String> metrics = new TreeSet<>();
        each("input_series")
                .forEach(series -> metrics.add(series.get("series").toString().replaceFirst("\\{.*", "")));
        return metrics;
    }

    @SuppressWarnings("unchecked") // as above
    private Stream<Map<String, Object>> each(String part) {
        return tests.stream().flatMap(test -> ((List<Map<String, Object>>) test.get(part)).stream());
    }
}
