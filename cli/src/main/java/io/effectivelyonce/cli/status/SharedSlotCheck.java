package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.DebeziumOptions;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Detects that two Debezium connectors share a replication slot, which sends each change to only one of them. */
record SharedSlotCheck(WorkerConfig worker) {
    /** The options that identify a slot, with their defaults. Cloud SQL's socket ignores the host and the port. */
    private static final Map<String, String> ADDRESS = Map.of(
            "slot.name", new DebeziumOptions(Map.of()).slot(),
            "database.hostname", "",
            "database.port", "5432",
            "database.cloudSqlInstance", "",
            "driver.cloudSqlInstance", "");

    static boolean usesSlot(Connector connector) {
        return connector.kind() == ConnectorKind.DEBEZIUM_POSTGRES
                && !"initial_only".equalsIgnoreCase(connector.config().get("snapshot.mode"));
    }

    /** Returns a sentence with the other connector and the fix. A stopped connector takes no changes away. */
    Optional<String> conflict(Connector source, List<Connector> deployed) {
        return deployed.stream()
                .filter(other -> !other.name().equals(source.name()) && !other.is("STOPPED") && usesSlot(other))
                .filter(other -> ADDRESS.keySet().stream()
                        .allMatch(key -> value(other, key).equals(value(source, key))))
                .findFirst()
                .map(other ->
                        other + " has the same slot.name on the same server, so each of the two misses the changes"
                                + " that the other reads; run only one of them, and see"
                                + " docs/operating/troubleshooting.md#two-connectors-share-a-slot");
    }

    /** A reference that this machine can't resolve is compared as it is written. */
    private String value(Connector connector, String option) {
        String written = connector.config().getOrDefault(option, ADDRESS.get(option));
        return CommandException.valueOr(
                () -> worker.resolve(option, written).strip().toLowerCase(Locale.ROOT), written);
    }
}
