package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.OutboxStatus;
import io.effectivelyonce.source.Stall;
import io.effectivelyonce.source.table.LeftAlone;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Diagnoses the polling outbox source from its table. The source counts as making progress only if the CLI has seen it
 * publish a row.
 *
 * @param rows the counts of the table's rows at the start of the check
 */
record OutboxHealth(OutboxInspector outbox, OutboxStatus rows, Connector connector, Cluster cluster) {
    /** A source that publishes is behind if its oldest unpublished row is older than this. */
    private static final Duration OVERDUE = Duration.ofMinutes(2);

    /**
     * Adds the number of unpublished rows and the advice about the table to the connector's status, and returns the
     * source's health.
     *
     * @param reported the problem that Connect reports for the connector, if it reports one
     */
    static Health of(ConnectorStatus status, Cluster cluster, Optional<Health> reported) throws SQLException {
        try (OutboxInspector outbox = OutboxInspector.open(cluster.worker().resolve(status.connector.config()))) {
            OutboxStatus rows = outbox.status();
            status.lag = Optional.of(rows.unpublished());
            for (String text : rows.advice()) {
                // One line of the advice is about rows that neither wait nor are published. It becomes a notice.
                Optional<LeftAlone> notPending =
                        rows.leftAlone().filter(each -> each.text().equals(text));
                if (notPending.isPresent()) {
                    boolean urgent = notPending.get().heldByPublishedColumn() > 0;
                    status.add(Notice.Kind.NOT_PENDING, text, urgent);
                } else {
                    status.advice.add(text);
                }
            }
            OutboxHealth source = new OutboxHealth(outbox, rows, status.connector, cluster);
            return reported.isPresent() ? source.halted(reported.get()) : source.watchNextRow();
        }
    }

    /**
     * The table keeps the rows of a source that an operator has stopped, so that needs no attention. A source without a
     * worker is stuck if rows wait for it.
     */
    private Health halted(Health reported) {
        Health.State state = reported.state();
        if (state == Health.State.STOPPED) {
            return reported.onPurpose(rows.line());
        }
        if (rows.unpublished() == 0) {
            return reported;
        }
        String cause = reported.why().isEmpty() ? "" : reported.why() + "; ";
        return withBacklog(state == Health.State.UNASSIGNED ? Health.State.STUCK : state, cause, reported.fix());
    }

    /**
     * Waits until the task has published the next row or has stored in its status row why it can't. A running task does
     * either within a known time.
     */
    private Health watchNextRow() throws SQLException {
        // This is the primary key of the row that the task must publish next.
        Optional<List<String>> next = outbox.next();
        long end = System.nanoTime() + outbox.reactionTime().toNanos();
        do {
            Optional<Stall> stall = outbox.stall();
            if (stall.isPresent()) {
                return stalled(stall.get()).withSince(stall.get().since());
            }
            if (next.isEmpty() || !outbox.isPending(next.get())) {
                return flowing();
            }
            Polling.pause(Polling.PAUSE);
        } while (System.nanoTime() - end < 0);
        String silence = "no task has picked up a row for "
                + outbox.reactionTime().toSeconds() + " s, and none has reported a reason";
        Optional<String> problem = outbox.problem();
        if (problem.isPresent()) {
            return withBacklog(Health.State.STUCK, problem.get() + "; ", "fix that, and see the worker's log");
        }
        // Connect keeps its tasks' states in Kafka, so during an outage a task that has ended still shows as RUNNING.
        String fix = "check the brokers, without which Connect can't start a task or report that one has ended. If"
                + " they are healthy, check that the connector runs and that its worker reaches the database; see the"
                + " worker's log";
        return withBacklog(Health.State.STUCK, silence + "; ", fix);
    }

    private Health flowing() {
        if (rows.unpublished() == 0) {
            return Health.fine(Health.State.IDLE);
        }
        return rows.oldest().filter(age -> age.compareTo(OVERDUE) > 0).isPresent()
                ? withBacklog(Health.State.BEHIND, "", "if the lag doesn't fall, see the worker's log")
                : new Health(Health.State.MOVING, rows.line(), "");
    }

    private Health stalled(Stall stall) {
        if (stall.topics().isEmpty()) {
            return Health.stuck(stall.reason() + "; " + rows.line(), "fix that; the task continues by itself");
        }
        // If Kafka can't be queried, no topic counts as missing, and the task's status row is the best explanation.
        List<String> missing = cluster.report()
                .check(
                        "the topics of " + connector,
                        () -> cluster.admin(cluster.logins().producer(connector))
                                .missingAmong(stall.topics()),
                        List.of());
        if (missing.isEmpty()) {
            return Health.stuck(
                    stall.reason() + "; " + rows.line(),
                    "check the brokers and their ACLs, a schema registry, the size limits of the producer and the topic,"
                            + " and that the topic has the partition that a row specifies");
        }
        return Health.stuck(
                "the topic " + String.join(", ", missing) + " doesn't exist; " + rows.line(),
                "create it, or set topic.creation.default.partitions and topic.creation.default.replication.factor");
    }

    /**
     * Returns a health that lists the unpublished rows after the cause, and that began with the oldest of these rows.
     */
    private Health withBacklog(Health.State state, String cause, String fix) {
        return new Health(state, cause + rows.line(), fix, rows.oldest().map(Instant.now()::minus));
    }
}
