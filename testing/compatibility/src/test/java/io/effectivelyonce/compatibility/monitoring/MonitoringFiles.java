package io.effectivelyonce.compatibility.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The monitoring files of connect-configs, and copies of them for tests. */
final class MonitoringFiles {
    private static final Path FOLDER = Path.of(System.getProperty("project.root"), "connect-configs", "monitoring");
    private static final Pattern SPAN = Pattern.compile("(\\[|for: |offset )([0-9]+)([hm])\\b");

    /** The bytes of log that a slot may keep in the faster copy of the rules. */
    static final int SLOT_LIMIT = 8 << 20;

    private MonitoringFiles() {}

    static Path alerts() {
        return FOLDER.resolve("alerts.yml");
    }

    static Path prometheus() {
        return FOLDER.resolve("prometheus.yml");
    }

    static Path dashboard() {
        return FOLDER.resolve("grafana/effectively-once.json");
    }

    /**
     * Writes a faster copy of the configuration and its rules for these targets, and returns the path of the
     * configuration. In the rules, minutes become seconds and hours become minutes.
     */
    static Path quickened(Path folder, List<String> targets) throws IOException {
        String quoted = targets.stream().map(each -> '"' + each + '"').collect(Collectors.joining(", "));
        String configuration = Files.readString(prometheus())
                .replace("\"connect:9404\"", quoted)
                .replace("scrape_interval: 15s", "scrape_interval: 2s")
                .replace("evaluation_interval: 15s", "evaluation_interval: 1s");
        Files.writeString(folder.resolve("alerts.yml"), quickened(Files.readString(alerts())));
        return Files.writeString(folder.resolve("prometheus.yml"), configuration);
    }

    /** Writes the same files, but with alerts that fire as soon as their expression holds. */
    static Path immediate(Path folder, List<String> targets) throws IOException {
        return withRules(folder, targets, quickened(Files.readString(alerts())));
    }

    /** The same, but the rules look as far back as they do for users. */
    static Path withoutDelays(Path folder, List<String> targets) throws IOException {
        return withRules(folder, targets, Files.readString(alerts()));
    }

    /**
     * Writes these rules, and a configuration that also scrapes the cron job's node exporter. Its interval is long
     * enough for a worker without a {@link ScrapeRelay}.
     */
    static Path withCronJob(Path folder, List<String> workers, String nodeExporter, String rules) throws IOException {
        Path configuration = quickened(folder, workers);
        Files.writeString(folder.resolve("alerts.yml"), rules);
        return Files.writeString(
                configuration,
                Files.readString(configuration).replace("scrape_interval: 2s", "scrape_interval: 5s")
                        + "  - job_name: node\n    static_configs:\n      - targets: [\"" + nodeExporter + "\"]\n");
    }

    private static Path withRules(Path folder, List<String> targets, String rules) throws IOException {
        Path configuration = quickened(folder, targets);
        Files.writeString(folder.resolve("alerts.yml"), rules.replaceAll("(?m)^ +for: .*\n", ""));
        return configuration;
    }

    private static String quickened(String rules) {
        Matcher spans = SPAN.matcher(rules.replace("for: 50h", "for: 5m")
                .replace("for: 72h", "for: 20m")
                .replace("for: 30m", "for: 5m")
                .replace("168 * 3600000", "20000")
                // A busy machine doesn't manage twenty rebalances in the minute that counts as an hour.
                .replace("rebalances_total[1h]) > 20", "rebalances_total[1h]) > 2")
                .replace("/ 1000 > 3600", "/ 1000 > 10")
                .replace("> 1073741824", "> " + SLOT_LIMIT)
                .replace("_seconds_ago > 30", "_seconds_ago > 10"));
        return spans.replaceAll(
                span -> span.group(1) + span.group(2) + (span.group(3).equals("h") ? "m" : "s"));
    }
}
