package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.Optional;

/** The troubles that Connect itself reports. */
final class ConnectHealth {
    private ConnectHealth() {}

    static Optional<Health> of(Connector connector) {
        if (!connector.failures().isEmpty()) {
            return Optional.of(failed(connector));
        }
        if (connector.is("PAUSED") || connector.is("STOPPED")) {
            return Optional.of(Health.of(
                    connector.is("PAUSED") ? Health.State.PAUSED : Health.State.STOPPED,
                    "",
                    "run an interrupted command again, or PUT /connectors/" + connector + "/resume"));
        }
        boolean lacksTask =
                connector.taskStates().isEmpty() || connector.taskStates().contains("UNASSIGNED");
        return connector
                .status()
                .filter(known -> lacksTask)
                .map(known -> Health.of(
                        Health.State.UNASSIGNED,
                        "a task runs on no worker",
                        "wait for the rebalance (scheduled.rebalance.max.delay.ms), or start the missing worker"));
    }

    private static Health failed(Connector connector) {
        String why = connector.failures().get(0);
        if (why.contains("behavior.on.unknown")) {
            return Health.of(Health.State.FAILED, why, "see: effectively-once unknown list " + connector);
        }
        if (connector.failedWith(".InvalidRowException")) {
            return Health.of(
                    Health.State.FAILED,
                    why,
                    "correct the transform's option if it names the wrong column; if only this row is wrong, set"
                            + " behavior.on.invalid.row=quarantine");
        }
        boolean atRecord =
                connector.status().orElseThrow().path("type").asText().equals("sink")
                        && (connector.failedBeforeTheSink()
                                || RecordPosition.namedIn(why).isPresent());
        return Health.of(
                Health.State.FAILED,
                why,
                "repair the cause and POST /connectors/" + connector + "/restart?includeTasks=true"
                        + (atRecord ? ", or see: effectively-once skip " + connector : ""));
    }
}
