package io.effectivelyonce.compatibility.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.server.DebianPackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

/** Tests the alert rules with Prometheus' own tool. */
class RulesIT {
    @TempDir
    private static Path folder;

    private static Path promtool;

    @BeforeAll
    static void installPromtool() throws IOException {
        Optional<DebianPackage> debian = DebianPackage.named("prometheus");
        Prerequisites.require(debian.isPresent(), "Prometheus could not be installed with Debian's tools");
        promtool = debian.get().program("usr/bin/promtool");
        Files.copy(MonitoringFiles.alerts(), folder.resolve("alerts.yml"));
        Files.copy(MonitoringFiles.prometheus(), folder.resolve("prometheus.yml"));
    }

    @Test
    void theConfigurationAndItsRulesAreValid() throws Exception {
        promtool("check", "config", "--lint=all", "--lint-fatal", "prometheus.yml");
    }

    /**
     * promtool evaluates all rules at each step of each test, so each file of tests gets only the alerts that it names.
     */
    @Test
    void everyAlertFiresOnlyWhenItShould() throws Exception {
        for (Path tests : RuleTests.FILES) {
            testRules(rulesWith(RuleTests.read(List.of(tests)).alerts(expected -> true)), RuleTests.yaml(tests));
        }
    }

    /** A restart has the effects of most other disturbances: failed scrapes, missing metrics and new counters. */
    @Test
    void staysSilentAtRestartOfWorker() throws Exception {
        staysSilentWithoutIncident(Disturbance.WORKER_RESTART);
    }

    @Test
    @Tag("slow") // CI has the cases of each alert in everyAlertFiresOnlyWhenItShould.
    void reportsEachIncidentDespiteRestartOfWorker() throws Exception {
        reportsEachIncidentInTime(Disturbance.WORKER_RESTART);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WORKER_RESTART")
    @Tag("slow")
    void staysSilentWithoutIncident(Disturbance disturbance) throws Exception {
        testCases(alerts(), List.of(new AlertCases().withoutIncidents(disturbance)));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WORKER_RESTART")
    @Tag("slow")
    void reportsEachIncidentInTime(Disturbance disturbance) throws Exception {
        AlertCases cases = new AlertCases();
        List<AlertCase> together = new ArrayList<>();
        Map<String, List<Map<String, Object>>> aloneByAlert = new TreeMap<>();
        for (AlertCase each : cases.all()) {
            if (each.isAlone()) {
                aloneByAlert
                        .computeIfAbsent(each.alert(), alert -> new ArrayList<>())
                        .add(cases.withIncidents(List.of(each), disturbance));
            } else {
                together.add(each);
            }
        }

        testCases(alerts(), List.of(cases.withIncidents(together, disturbance)));
        for (Map.Entry<String, List<Map<String, Object>>> alone : aloneByAlert.entrySet()) {
            testCases(Set.of(alone.getKey()), alone.getValue());
        }
    }

    @Test
    void hasCaseForEveryAlert() throws IOException {
        assertThat(new AlertCases().all()).extracting(AlertCase::alert).hasSameElementsAs(alerts());
    }

    /** Runs tests of {@link AlertCases}. Waits of days become minutes, because promtool evaluates each minute. */
    private static void testCases(Set<String> alerts, List<Map<String, Object>> tests) throws Exception {
        List<Map<Object, Object>> rules = rulesWith(alerts);
        for (Map<Object, Object> rule : rules) {
            rule.computeIfPresent("for", (key, wait) -> wait.toString().endsWith("h") ? "40m" : wait);
            rule.put("expr", "(" + rule.get("expr") + ") unless on () " + AlertCases.DOWN);
        }
        testRules(rules, Map.of("rule_files", List.of("alerts.yml"), "evaluation_interval", "1m", "tests", tests));
    }

    private static void testRules(List<Map<Object, Object>> rules, Map<String, Object> tests) throws Exception {
        Path own = Files.createTempDirectory(folder, "tests");
        Map<String, Object> group = Map.of("name", "tested", "rules", rules);
        Files.writeString(own.resolve("alerts.yml"), new Yaml().dump(Map.of("groups", List.of(group))));
        Path file = Files.writeString(own.resolve("tests.yml"), new Yaml().dump(tests));
        promtool("test", "rules", file.toString());
    }

    /** The recording rules and these alerts. */
    private static List<Map<Object, Object>> rulesWith(Set<String> alerts) throws IOException {
        List<Map<Object, Object>> rules = rules();
        rules.removeIf(rule -> rule.get("alert") instanceof String alert && !alerts.contains(alert));
        return rules;
    }

    @Test
    void everyAlertHasATestInWhichItFiresAndOneInWhichItDoesNot() throws Exception {
        RuleTests tests = RuleTests.read();

        assertThat(tests.alerts(expected -> !expected.isEmpty())).isEqualTo(alerts());
        assertThat(tests.alerts(List::isEmpty)).isEqualTo(alerts());
    }

    @Test
    void everyAlertLinksToASectionOfItsOwn() throws IOException {
        Path root = Path.of(System.getProperty("project.root"));
        String files = Files.readString(root.resolve("mkdocs.yml"))
                .replaceFirst("(?s).*\nrepo_url: (\\S+).*", "$1/blob/main/");

        for (Map<?, ?> alert : alertRules()) {
            String name = alert.get("alert").toString();
            String link = String.valueOf(((Map<?, ?>) alert.get("annotations")).get("runbook_url"));
            assertThat(link).as(name).startsWith(files).endsWith("#" + name.toLowerCase(Locale.ROOT));
            Path page = root.resolve(link.substring(files.length(), link.indexOf('#')));
            assertThat(Files.readString(page)).containsPattern("\n#+ " + name + "\n");
        }
    }

    /** The names of all alerts. */
    private static Set<String> alerts() throws IOException {
        return expressions().keySet();
    }

    /** The expression of each alert, by its name. */
    static Map<String, String> expressions() throws IOException {
        Map<String, String> alerts = new TreeMap<>();
        alertRules()
                .forEach(rule -> alerts.put(
                        rule.get("alert").toString(), rule.get("expr").toString()));
        return alerts;
    }

    private static List<Map<Object, Object>> alertRules() throws IOException {
        return rules().stream().filter(rule -> rule.containsKey("alert")).toList();
    }

    private static List<Map<Object, Object>> rules() throws IOException {
        List<Map<Object, Object>> rules = new ArrayList<>();
        for (Object group : (List<?>) RuleTests.yaml(MonitoringFiles.alerts()).get("groups")) {
            for (Object rule : (List<?>) ((Map<?, ?>) group).get("rules")) {
                rules.add(new LinkedHashMap<>((Map<?, ?>) rule));
            }
        }
        return rules;
    }

    private static void promtool(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(promtool.toString()));
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(folder, "promtool", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command);
        // With Go's default, promtool spends much of its time on collecting garbage.
        builder.environment().put("GOGC", "800");
        Process process = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        String text = Files.readString(out, StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
    }
}
