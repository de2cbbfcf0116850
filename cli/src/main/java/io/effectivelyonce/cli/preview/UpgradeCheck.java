package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.advice.RefusedOptions;
import io.effectivelyonce.cli.advice.UnsafeSettings;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.SecretMasker;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.connector.ConnectorOptions;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.traits.StoredOptions;
import io.effectivelyonce.source.config.SourceOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;

/**
 * How an upgrade to this version would affect a connector that runs on the previous release.
 *
 * @param refused the validation errors that the options to add resolve
 * @param changed the defaults that have changed for this connector
 * @param add the options that preserve its behaviour, which the last release accepts too
 * @param remaining what still requires action once those options are added, including a check that couldn't be made
 */
public record UpgradeCheck(
        List<String> refused, List<String> changed, Map<String, String> add, List<String> remaining) {

    /** Returns empty for a connector that uses no plugin of this project. */
    public static Optional<UpgradeCheck> of(Connector connector, Cluster cluster) {
        return of(connector, cluster, ChangedDefault.SINCE_LAST_RELEASE);
    }

    static Optional<UpgradeCheck> of(Connector connector, Cluster cluster, List<ChangedDefault> changes) {
        Optional<ConnectorOptions> options = connector.kind() == ConnectorKind.POLLING_SOURCE
                ? Optional.of(SourceOptions.INSTANCE)
                : connector.kind().sink().map(InspectorProvider::options);
        if (options.isEmpty() && connector.transform("OutboxEventRouter").isEmpty()) {
            return Optional.empty();
        }
        UpgradeCheck check =
                new UpgradeCheck(new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>(), new ArrayList<>());
        try {
            for (ChangedDefault change : changes) {
                Settings settings = new Settings(check.edited(connector), cluster.worker());
                if (change.affects().test(settings)) {
                    check.changed.add(change.description());
                    check.add.putAll(change.add().apply(settings));
                }
            }
            options.ifPresent(known -> check.checkOptions(connector, known, cluster));
            Settings edited = new Settings(check.edited(connector), cluster.worker());
            check.remaining.addAll(UnsafeSettings.dataLoss(edited, cluster.report()));
            if (check.remaining.isEmpty()) {
                cluster.asSink(check.edited(connector)).ifPresent(check::confirmEarlierRename);
                cluster.asSink(check.edited(connector)).ifPresent(check::checkServerAndRecords);
            }
        } catch (CommandException | KafkaException e) {
            check.remaining.add("the check is incomplete: " + Texts.reasonOf(e));
        }
        return Optional.of(check);
    }

    public boolean isReady() {
        return add.isEmpty() && remaining.isEmpty();
    }

    /** Prints the findings for people. */
    public void print(Connector connector, Report report) {
        report.caption(connector.name() + (isReady() ? ": ready" : ": not ready"));
        report.list("Refused:", refused);
        report.list("Changed:", changed);
        report.list(
                "Add:",
                maskedLines().entrySet().stream()
                        .map(line -> JsonObjects.text(line.getKey()) + ": " + JsonObjects.text(line.getValue()) + ",")
                        .toList());
        report.list("Remaining:", remaining);
    }

    public Map<String, Object> json() {
        return Map.of("refused", refused, "changed", changed, "add", maskedLines(), "remaining", remaining);
    }

    private Map<String, String> maskedLines() {
        Map<String, String> lines = new LinkedHashMap<>(add);
        lines.replaceAll(WorkerConverters::masked);
        return lines;
    }

    private void checkOptions(Connector connector, ConnectorOptions options, Cluster cluster) {
        remaining.addAll(problems(edited(connector), options, cluster));
        refused.addAll(problems(connector, options, cluster));
        refused.removeAll(remaining);
    }

    private static List<String> problems(Connector connector, ConnectorOptions options, Cluster cluster) {
        SecretMasker secrets = new SecretMasker(connector.config(), options.definitions(Map.of()), cluster.worker());
        return options.checkInWorker(cluster.worker().resolve(connector.config())).messages().stream()
                .map(secrets::mask)
                .toList();
    }

    /** A stored name that another connector still has is a copy, which the check of the server reports. */
    private void confirmEarlierRename(Sink sink) {
        List<String> names =
                sink.check("the stored options", sink::changedOptions, List.<StoredOptions.Change>of()).stream()
                        .filter(change -> change.option().equals(StoredOptions.NAME))
                        .map(StoredOptions.Change::earlier)
                        .distinct()
                        .toList();
        if (!names.isEmpty() && sink.cluster().deployed().stream().noneMatch(other -> names.contains(other.name()))) {
            changed.add("a renamed connector requires previous.name, even if no other option has changed");
            add.put(StoredOptions.PREVIOUS + StoredOptions.NAME, String.join(";", names));
            if (!names.containsAll(sink.earlierNames())) {
                // Until the upgrade, the workers accept only the stored name.
                Set<String> all = new LinkedHashSet<>(names);
                all.addAll(sink.earlierNames());
                remaining.add("after the upgrade, list all earlier names, so that the CLI finds their decisions:"
                        + " previous.name=" + String.join(";", all));
            }
        }
    }

    private void checkServerAndRecords(Sink edited) {
        remaining.addAll(RefusedOptions.of(edited));
        if (remaining.isEmpty()) {
            remaining.addAll(RecordPreview.problemsOfRecent(edited));
        }
    }

    private Connector edited(Connector connector) {
        Map<String, String> config = new HashMap<>(connector.config());
        config.putAll(add);
        return new Connector(config, Optional.empty());
    }
}
