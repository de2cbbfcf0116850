package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.SqlStateClassifier;
import java.sql.SQLException;
import org.apache.kafka.common.KafkaException;

/** The health of a connector that is none of our sinks. A source stays RUNNING while it retries, so its database is asked. */
public final class SourceHealth {
    private SourceHealth() {}

    public static Health of(Connector connector, WorkerConfig worker) {
        return ConnectHealth.of(connector)
                .map(reported ->
                        connector.pollsOutbox() ? new OutboxHealth(connector, worker).halted(reported) : reported)
                .orElseGet(() -> inDatabase(connector, worker));
    }

    private static Health inDatabase(Connector connector, WorkerConfig worker) {
        try {
            if (connector.pollsOutbox()) {
                return new OutboxHealth(connector, worker).running();
            }
            return DebeziumHealth.of(connector, worker).orElseGet(() -> Health.of(Health.State.RUNNING, "", ""));
        } catch (SQLException e) {
            return refused(
                    SqlStateClassifier.beforeAnyRecord(
                            databaseKind(connector, worker), "asking its database from this machine", e),
                    new Servers(connector, worker).targetName());
        } catch (CommandException | KafkaException e) {
            return Health.of(
                    Health.State.CANNOT_KNOW,
                    "its database could not be checked: " + Texts.messageOf(e),
                    "check the database, or ask from a worker's machine");
        }
    }

    private static DatabaseKind databaseKind(Connector connector, WorkerConfig worker) {
        if (connector.pollsOutbox()) {
            return DatabaseOptions.kindOf(worker.resolve(connector.config()));
        }
        return connector.className().contains("Postgres") ? DatabaseKind.POSTGRES : DatabaseKind.MYSQL;
    }

    private static Health refused(DatabaseException failure, String server) {
        String detail = ": " + failure.getMessage();
        return switch (failure.waitCause()) {
            // that this machine can't reach it says nothing about the worker's
            case UNAVAILABLE ->
                Health.of(
                        Health.State.CANNOT_KNOW,
                        server + " is down or can't be reached from this machine" + detail,
                        "check that server, or ask from a worker's machine");
            case CREDENTIALS ->
                Health.of(
                        Health.State.STUCK,
                        server + " refuses the credentials" + detail,
                        "correct the secret or the user's rights, or ask from a worker's machine");
            default -> Health.of(Health.State.STUCK, failure.getMessage(), "repair that, and see the worker's log");
        };
    }
}
