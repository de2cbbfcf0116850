package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.kafka.ClientSettings;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.core.MessageParts;
import java.util.List;
import java.util.Optional;

/** Diagnoses a connector from the state that Connect's REST API reports for it and its tasks. */
final class ConnectHealth {
    private ConnectHealth() {}

    /** Returns empty if the connector and its tasks are running, or if the connector was read from a file. */
    static Optional<Health> of(Connector connector) {
        if (!connector.failures().isEmpty()) {
            String why = connector.failures().get(0);
            return Optional.of(new Health(Health.State.FAILED, why, withPrecaution(connector, remedy(connector, why))));
        }
        if (connector.is("PAUSED") || connector.is("STOPPED")) {
            String remedy = "run an interrupted command again, or PUT /connectors/" + connector + "/resume";
            if (ReusedOffsets.canAffect(connector::written)) {
                remedy += ReusedOffsets.PRECAUTION;
            }
            return Optional.of(new Health(
                    connector.is("PAUSED") ? Health.State.PAUSED : Health.State.STOPPED,
                    "",
                    withPrecaution(connector, remedy)));
        }
        List<String> tasks = connector.taskStates();
        if (connector.is("RUNNING") && tasks.isEmpty()) {
            // A mirror has no task as long as it finds no topic, and no rebalance changes that.
            String remedy = "ask again in a moment. If it still has none, check that it has something to read, such as"
                    + " a mirror's topics, and see the worker's log";
            return Optional.of(new Health(Health.State.UNASSIGNED, "the connector has no task", remedy));
        }
        if (connector.status().isPresent() && (tasks.isEmpty() || tasks.contains("UNASSIGNED"))) {
            // Connect waits for the whole delay even if the lost worker returns earlier.
            String remedy = "wait for the rebalance. After a worker has left, that takes the workers'"
                    + " scheduled.rebalance.max.delay.ms, five minutes by default, even if that worker starts again";
            return Optional.of(new Health(Health.State.UNASSIGNED, "a task runs on no worker", remedy));
        }
        return Optional.empty();
    }

    /** A mirror that runs after a move appends old records to new ones, and can form a loop with the mirror back. */
    private static String withPrecaution(Connector connector, String remedy) {
        return connector.kind() == ConnectorKind.MIRROR
                ? "if the pipeline has left the mirror's source cluster, don't start the mirror again, but follow "
                        + ReusedOffsets.PAGE + ". Otherwise " + remedy
                : remedy;
    }

    private static String remedy(Connector connector, String failure) {
        if (ReusedOffsets.haveStopped(connector)) {
            return ReusedOffsets.REMEDY;
        }
        if (failure.contains(MessageParts.UNKNOWN_RESULT)) {
            return "see: effectively-once unknown list " + connector;
        }
        if (connector.failedWith(MessageParts.INVALID_ROW)) {
            return SourceRemedies.ofInvalidRow(connector);
        }
        if (connector.failedWith(SourceRemedies.UNPARSED_DDL)) {
            return SourceRemedies.ofUnparsedDdl(connector);
        }
        boolean isSink = connector.status().orElseThrow().path("type").asText().equals("sink");
        boolean atRecord = connector.failedBeforeTheSink()
                || RecordPosition.namedIn(failure).isPresent();
        String path = "/connectors/" + connector + "/";
        String restart = "POST " + path + String.join(" and " + path, connector.restarts());
        if (connector.isRefusedByKafka()) {
            return "check its Kafka login and its grants (" + ClientSettings.GRANTS_PAGE + "), and " + restart;
        }
        Optional<String> repair = connector.sendFailure().map(SourceRemedies::of);
        if (repair.isPresent()) {
            return repair.get() + ". Then " + restart;
        }
        return "repair the cause and " + restart
                + (isSink && atRecord ? ", or see: effectively-once skip " + connector : "");
    }
}
