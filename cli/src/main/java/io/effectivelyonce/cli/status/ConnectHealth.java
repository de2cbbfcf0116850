package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.ConnectHttp;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.kafka.ClientSettings;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Diagnoses a connector from the state that Connect's REST API reports for it and its tasks. */
final class ConnectHealth {
    /** Connect waits for the whole delay even if the lost worker returns earlier. */
    private static final String WAIT_FOR_REBALANCE = "wait for the rebalance. After a worker has left, that takes the"
            + " workers' scheduled.rebalance.max.delay.ms, five minutes by default, even if that worker starts again";

    private ConnectHealth() {}

    /** Returns empty if the connector and its tasks are running, or if the connector was read from a file. */
    static Optional<Health> of(Connector connector) {
        if (!connector.failures().isEmpty()) {
            String why = connector.failures().get(0);
            if (connector.failedWith(ConnectHttp.LEADER_UNREACHABLE)) {
                why = "its worker can't reach the leader worker: " + why;
            }
            return Optional.of(new Health(Health.State.FAILED, why, withPrecaution(connector, fix(connector, why))));
        }
        if (connector.is("PAUSED") || connector.is("STOPPED")) {
            String fix = "run an interrupted command again, or PUT " + connector.path("resume");
            if (connector.traits().filter(SinkTraits::reliesOnOffsets).isPresent()) {
                fix += ReusedOffsets.PRECAUTION;
            }
            return Optional.of(new Health(
                    connector.is("PAUSED") ? Health.State.PAUSED : Health.State.STOPPED,
                    "",
                    withPrecaution(connector, fix)));
        }
        List<String> tasks = connector.taskStates();
        if (connector.is("RUNNING") && tasks.isEmpty()) {
            // A mirror has no task as long as it finds no topic, and no rebalance changes that.
            String fix = "check again in a moment. If it still has none, check that it has something to read, such as"
                    + " a mirror's topics, and that its worker reaches the leader's rest.advertised.host.name;"
                    + " see the worker's log";
            return Optional.of(new Health(Health.State.UNASSIGNED, "the connector has no task", fix));
        }
        if (connector.isDeployed() && (tasks.isEmpty() || tasks.contains("UNASSIGNED"))) {
            return Optional.of(new Health(Health.State.UNASSIGNED, "a task runs on no worker", WAIT_FOR_REBALANCE));
        }
        return Optional.empty();
    }

    /**
     * Connect goes on reporting the tasks of a killed worker as running, and often those of a stopped one, until
     * another worker starts them.
     */
    static Health ofAbsentTasks(String evidence) {
        return new Health(
                Health.State.UNASSIGNED,
                "Connect reports its tasks as running, but " + evidence,
                WAIT_FOR_REBALANCE + ". If no worker has left, see the worker's log");
    }

    /** A mirror that runs after a move appends old records to new ones, and can form a loop with the mirror back. */
    private static String withPrecaution(Connector connector, String fix) {
        return connector.kind() == ConnectorKind.MIRROR
                ? "if the pipeline has left the mirror's source cluster, don't start the mirror again, but follow "
                        + ReusedOffsets.PAGE + ". Otherwise " + fix
                : fix;
    }

    private static String fix(Connector connector, String failure) {
        if (ReusedOffsets.haveStopped(connector)) {
            return ReusedOffsets.FIX;
        }
        if (connector.failedWith(MessageParts.COLLIDING_TOPICS)) {
            return "follow " + MessageParts.COLLIDING_TOPICS;
        }
        if (failure.contains(MessageParts.UNKNOWN_RESULT)) {
            return "see: " + PrintedCommand.of("unknown list", connector.name());
        }
        if (connector.failedWith(MessageParts.INVALID_ROW)) {
            return SourceFixes.ofInvalidRow(connector);
        }
        if (connector.failedWith(SourceFixes.UNPARSED_DDL)) {
            return SourceFixes.ofUnparsedDdl(connector);
        }
        boolean isSink = connector.status().orElseThrow().path("type").asText().equals("sink");
        boolean atRecord = RecordPosition.namedIn(failure).isPresent();
        String restart =
                connector.restarts().stream().map(connector::path).collect(Collectors.joining(" and ", "POST ", ""));
        if (connector.failedWith(ConnectHttp.LEADER_UNREACHABLE)) {
            return "unless the leader was just restarting, " + ConnectHttp.LEADER_FIX + ". Then " + restart;
        }
        if (connector.isDeniedByKafka()) {
            return "check its Kafka credentials and ACLs (" + ClientSettings.GRANTS_PAGE + "), and " + restart;
        }
        if (connector.failedWith(MessageParts.HOLD_LIMIT)) {
            return "redrive or dismiss the blocked keys, and " + restart + " if the task is still failed; see: "
                    + PrintedCommand.of("dead-letters list", connector.name());
        }
        Optional<String> repair = connector.sendFailure().map(SourceFixes::of);
        if (repair.isPresent()) {
            return repair.get() + ". Then " + restart;
        }
        if (isSink && connector.failedBeforeTheSink() && !atRecord) {
            return "check that its key.converter, value.converter and transforms fit the topic; a converter that it"
                    + " doesn't set is the worker's. Correct them, and " + restart
                    + ". Only if they read the other records, see: " + PrintedCommand.of("skip", connector.name());
        }
        return "fix the cause and " + restart
                + (isSink && atRecord && !connector.failedWith(MessageParts.ONLY_WAITS)
                        ? ", or see: " + PrintedCommand.of("skip", connector.name())
                        : "");
    }
}
