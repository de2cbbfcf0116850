package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.DebeziumOptions;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/**
 * Diagnoses a connector that is not one of this project's sinks. A source stays RUNNING in Connect while it retries, so
 * its database is queried too.
 *
 * <p>A {@link Health} has a state, a cause and a fix, and needs attention if and only if it has a fix. The state
 * RUNNING means that no check has found a problem. {@code reported} is the problem that Connect itself reports, such as
 * a failed or paused task, and is empty if there is none.
 */
final class SourceHealth {
    /** Describes, for messages, what can't be checked without database credentials. */
    private static final String CHECKS_THAT_NEED_LOGIN = "its offset and its database";

    private static final String NO_FIX = "";

    /** A plugin's first login also has to load its classes and to fetch a token. */
    private static final int FIRST_LOGIN_SECONDS = 30;

    private SourceHealth() {}

    /**
     * Returns the connector's health, and adds notices to the status, such as for a shared slot or a stalled source.
     */
    static Health of(ConnectorStatus status, Cluster cluster) {
        QuarantinedRows.addTo(status, cluster);
        RequiredTransactions.addTo(status, cluster.worker());
        if (status.connector.isDeployed() && SharedSlotCheck.usesSlot(status.connector)) {
            new SharedSlotCheck(cluster.worker())
                    .conflict(status.connector, cluster.deployed())
                    .ifPresent(text -> status.addUrgent(Notice.Kind.SHARED, text));
        }
        Health health = diagnose(status, cluster);
        boolean isHeldUp = health.state() == Health.State.STUCK
                || (health.state() == Health.State.BEHIND && health.needsAttention());
        if (isHeldUp && status.connector.is("RUNNING") && status.connector.kind() != ConnectorKind.POLLING_SOURCE) {
            // Alerts follow the notices and not the state. The polling source has a separate alert.
            status.addUrgent(Notice.Kind.STALLED, "Connect reports no failure, but changes may not be reaching Kafka");
        }
        return health;
    }

    /** A problem that Connect reports outranks every failure to reach the database. */
    private static Health diagnose(ConnectorStatus status, Cluster cluster) {
        WorkerConfig worker = cluster.worker();
        Connector connector = status.connector;
        Optional<Health> reported = ConnectHealth.of(connector);
        // An operator who runs the CLI with separate Kafka credentials isn't expected to have the worker's secrets.
        boolean lacksWorkersSecrets = cluster.usesOperatorCredentials()
                && connector.isDeployed()
                && CommandException.fails(() -> SourceDatabase.login(connector, worker));
        if (lacksWorkersSecrets) {
            status.addUnchecked(CHECKS_THAT_NEED_LOGIN);
            return reported.orElse(Health.fine(Health.State.RUNNING));
        }
        try {
            Optional<Health> failedPluginLogin = checkPluginLogin(connector, worker);
            if (failedPluginLogin.isPresent()) {
                return reported.orElse(failedPluginLogin.get());
            }
            if (connector.kind() == ConnectorKind.POLLING_SOURCE) {
                return OutboxHealth.of(status, cluster, reported);
            }
            return diagnoseDebezium(status, cluster, reported);
        } catch (SQLException e) {
            return reported.orElseGet(() -> explain(e, connector, cluster));
        } catch (CommandException | KafkaException e) {
            String why = "its database could not be checked: " + Texts.messageOf(e);
            String fix = "check the database, or run the CLI on a worker's machine";
            return reported.orElse(new Health(Health.State.CANNOT_KNOW, why, fix));
        }
    }

    /**
     * Checks the database, then the connector's offset, and then whether a task reads the slot. Connectors other than
     * Debezium's come here too. The CLI has no database credentials for them, so they keep what Connect reports.
     */
    private static Health diagnoseDebezium(ConnectorStatus status, Cluster cluster, Optional<Health> reported)
            throws SQLException {
        Health ofDatabase = DebeziumHealth.of(status.connector, cluster.worker(), reported);
        if (ofDatabase.state() != Health.State.RUNNING || status.connector.isFromFile()) {
            return ofDatabase;
        }
        Health ofOffset = checkOffset(status, cluster).orElse(ofDatabase);
        if (ofOffset.state() != Health.State.RUNNING) {
            return ofOffset;
        }
        Optional<Health> absentTask = DebeziumHealth.absentTask(status.connector, cluster.worker());
        if (absentTask.isPresent()) {
            return absentTask.get();
        }
        // A warning about grants is always shown, and outranks the remark that the offset can't be judged.
        return ofDatabase.isAlwaysShown() ? ofDatabase : ofOffset;
    }

    /**
     * Returns empty unless a login through a driver's plugin, such as for a cloud identity, fails. Such a failure says
     * nothing about the connector, whose worker may have other jars and another cloud identity.
     */
    private static Optional<Health> checkPluginLogin(Connector connector, WorkerConfig worker) {
        Optional<ConnectionConfig> login = SourceDatabase.login(connector, worker);
        if (login.isEmpty() || !SourceDatabase.usesPlugin(connector, login.get())) {
            return Optional.empty();
        }
        try {
            ConnectionFactory.connect(login.get().within(FIRST_LOGIN_SECONDS)).close();
            return Optional.empty();
        } catch (SQLException e) {
            String reason = SourceDatabase.classify(e, connector, worker).getMessage();
            return Optional.of(
                    new Health(
                            Health.State.CANNOT_KNOW,
                            CHECKS_THAT_NEED_LOGIN + " could not be checked: " + reason,
                            "give the CLI the jars of the login plugin and the worker's identity, as in"
                                    + " docs/reference/deployment.md#cloud-authentication. If it has both, check the database"));
        }
    }

    /**
     * Judges the offset by the connector's heartbeats, and adds a notice if that check fails. Returns empty if the
     * offset is up to date, or if the CLI doesn't support the database.
     */
    private static Optional<Health> checkOffset(ConnectorStatus status, Cluster cluster) throws SQLException {
        Optional<ConnectionConfig> login = SourceDatabase.login(status.connector, cluster.worker());
        if (login.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> options = cluster.worker().resolve(status.connector.config());
        Optional<Heartbeats> heartbeats = Heartbeats.of(options, cluster.worker());
        if (heartbeats.isEmpty()) {
            String text = "status can't tell whether this connector publishes; see " + DebeziumWatcher.PAGE;
            // The remark has no fix, because on MySQL no setting would make it go away.
            return Optional.of(new Health(Health.State.RUNNING, text, NO_FIX));
        }
        try (Connection database = ConnectionFactory.connect(login.get().within(ServerCheck.STEP_SECONDS))) {
            return new DebeziumWatcher(status.connector, cluster, heartbeats.get())
                    .check(database, new DebeziumOptions(options).slot());
        } catch (CommandException | KafkaException e) {
            status.addUrgent(Notice.Kind.STALLED, "no recent offset of the connector was found");
            String fix = "fix that, and check again; see also " + DebeziumWatcher.PAGE;
            return Optional.of(new Health(Health.State.CANNOT_KNOW, Texts.messageOf(e), fix));
        }
    }

    private static Health explain(SQLException thrown, Connector connector, Cluster cluster) {
        DatabaseException failure = SourceDatabase.classify(thrown, connector, cluster.worker());
        String server = new ConnectorServers(connector, cluster.worker(), cluster.report()).targetName();
        String detail = ": " + failure.getMessage();
        if (failure.reason() == FailureCause.STATEMENT_TIMEOUT) {
            return Health.unreachable(server + " doesn't respond in time" + detail);
        }
        return switch (failure.waitCause()) {
            case UNAVAILABLE -> Health.unreachable(server + " is down or can't be reached from this machine" + detail);
            case CREDENTIALS ->
                Health.stuck(
                        server + " rejects the credentials" + detail,
                        "correct the secret or the user's privileges, or run the CLI on a worker's machine");
            default -> Health.stuck(failure.getMessage(), "fix that, and see the worker's log");
        };
    }
}
