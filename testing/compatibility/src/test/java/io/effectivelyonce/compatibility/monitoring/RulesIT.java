package io.effectivelyonce.compatibility.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.server.DebianPackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
            Set<String> named = RuleTests.read(List.of(tests)).alerts(expected -> true);
            Map<String, Object> rules = RuleTests.yaml(MonitoringFiles.alerts());
            for (Object group : (List<?>) rules.get("groups")) {
                ((List<?>) ((Map<?, ?>) group).get("rules"))
                        .removeIf(rule ->
                                ((Map<?, ?>) rule).get("alert") instanceof String alert && !named.contains(alert));
            }
            Path own = Files.createTempDirectory(folder, "tests");
            Files.writeString(own.resolve("alerts.yml"), new Yaml().dump(rules));

            promtool(
                    "test",
                    "rules",
                    Files.copy(tests, own.resolve(tests.getFileName())).toString());
        }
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

    private static List<Map<?, ?>> alertRules() throws IOException {
        List<Map<?, ?>> alerts = new ArrayList<>();
        for (Object group : (List<?>) RuleTests.yaml(MonitoringFiles.alerts()).get("groups")) {
            for (Object rule : (List<?>) ((Map<?, ?>) group).get("rules")) {
                if (rule instanceof Map<?, ?> fields && fields.containsKey("alert")) {
                    alerts.add(fields);
                }
            }
        }
        return alerts;
    }

    private static void promtool(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(promtool.toString()));
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(folder, "promtool", ".txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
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
