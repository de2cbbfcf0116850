package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.database.DatabaseException;
import java.sql.SQLException;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/**
 * Diagnoses a connector that is none of our sinks. A source stays RUNNING in Connect while it retries, so its database
 * is queried too.
 */
final class SourceHealth {
    private SourceHealth() {}

    static Health of(ConnectorStatus status, Cluster cluster) {
        WorkerConfig worker = cluster.worker();
        Connector connector = status.connector;
        Optional<Health> reported = ConnectHealth.of(connector);
        if (cluster.hasOwnLogin()
                && connector.status().isPresent()
                && CommandException.fails(() -> SourceDatabase.login(connector, worker))) {
            status.addUnchecked("its database");
            return reported.orElse(new Health(Health.State.RUNNING, "", ""));
        }
        try {
            if (connector.pollsOutbox()) {
                return OutboxHealth.of(status, cluster, reported);
            }
            return DebeziumHealth.of(connector, worker, reported);
        } catch (SQLException e) {
            return reported.orElseGet(() -> explain(e, connector, worker));
        } catch (CommandException | KafkaException e) {
            String why = "its database could not be checked: " + Texts.messageOf(e);
            String remedy = "check the database, or ask from a worker's machine";
            return reported.orElse(new Health(Health.State.CANNOT_KNOW, why, remedy));
        }
    }

    private static Health explain(SQLException thrown, Connector connector, WorkerConfig worker) {
        DatabaseException failure = SourceDatabase.classify(thrown, connector, worker);
        String server = new ConnectorServers(connector, worker).targetName();
        String detail = ": " + failure.getMessage();
        return switch (failure.waitCause()) {
            case UNAVAILABLE -> Health.unreachable(server + " is down or can't be reached from this machine" + detail);
            case CREDENTIALS ->
                Health.stuck(
                        server + " refuses the credentials" + detail,
                        "correct the secret or the user's rights, or ask from a worker's machine");
            default -> Health.stuck(failure.getMessage(), "repair that, and see the worker's log");
        };
    }
}
