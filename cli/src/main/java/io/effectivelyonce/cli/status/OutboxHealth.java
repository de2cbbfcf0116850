package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.OutboxStatus;
import io.effectivelyonce.source.Stall;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;

/** The health of outbox-source. An outbox moves only if the command has seen a row leave it. */
record OutboxHealth(Connector connector, WorkerConfig worker) {
    private static final Duration OVERDUE = Duration.ofMinutes(2);

    /** For a connector of which Connect reports no trouble. */
    Health running() throws SQLException {
        try (OutboxInspector outbox = inspector()) {
            OutboxStatus status = outbox.status();
            return withRows(stuck(outbox, status).orElseGet(() -> flowing(status)), status);
        }
    }

    private static Health withRows(Health health, OutboxStatus status) {
        List<Notice> notices = status.advice().stream()
                .map(text -> status.leftAlone()
                        .filter(rows -> rows.text().equals(text))
                        .map(rows -> new Notice(Notice.Kind.NOT_PENDING, text, rows.heldByMark() > 0))
                        .orElse(new Notice(Notice.Kind.ADVICE, text, false)))
                .toList();
        return health.with(status.unpublished(), notices, Map.of());
    }

    private static Health flowing(OutboxStatus status) {
        if (status.unpublished() == 0) {
            return Health.of(Health.State.IDLE, "", "");
        }
        return status.oldest().filter(age -> age.compareTo(OVERDUE) > 0).isPresent()
                ? since(
                        status,
                        Health.of(Health.State.BEHIND, status.line(), "if the lag doesn't fall, see the worker's log"))
                : Health.of(Health.State.MOVING, status.line(), "");
    }

    /** Adds the waiting rows to what Connect reports. A failed task stays failed, which already names the cause. */
    Health halted(Health reported) {
        try (OutboxInspector outbox = inspector()) {
            OutboxStatus status = outbox.status();
            if (status.unpublished() == 0) {
                return withRows(reported, status);
            }
            String cause = switch (reported.state()) {
                case PAUSED -> "the connector is paused";
                case STOPPED -> "the connector is stopped";
                default -> reported.why();
            };
            Health.State state = reported.state() == Health.State.FAILED ? reported.state() : Health.State.STUCK;
            return withRows(since(status, Health.of(state, cause + "; " + status.line(), reported.remedy())), status);
        } catch (SQLException | CommandException | KafkaException e) {
            return reported;
        }
    }

    /** Watches the next row until it has left, the task has noted a cause, or the task should have done either. */
    private Optional<Health> stuck(OutboxInspector outbox, OutboxStatus status) throws SQLException {
        Optional<List<String>> next = outbox.next();
        long end = System.nanoTime() + outbox.reactionTime().toNanos();
        do {
            Optional<Stall> stall = outbox.stall();
            if (stall.isPresent()) {
                return Optional.of(
                        stalled(stall.get(), status).beginning(stall.get().since()));
            }
            if (next.isEmpty() || !outbox.isPending(next.get())) {
                return Optional.empty();
            }
            Polling.pause(Polling.PAUSE);
        } while (System.nanoTime() - end < 0);
        String cause = outbox.problem()
                .orElse("no task has taken a row for " + outbox.reactionTime().toSeconds() + " s, or noted why");
        return Optional.of(
                since(
                        status,
                        Health.of(
                                Health.State.STUCK,
                                cause + "; " + status.line(),
                                "check that the connector runs and that its worker reaches the database; see the worker's log")));
    }

    private Health stalled(Stall stall, OutboxStatus status) {
        List<String> missing = missing(stall.topics());
        if (!missing.isEmpty()) {
            return Health.of(
                    Health.State.STUCK,
                    "the topic " + String.join(", ", missing) + " doesn't exist; " + status.line(),
                    "create it, or set topic.creation.default.partitions and topic.creation.default.replication.factor");
        }
        return Health.of(
                Health.State.STUCK,
                stall.reason() + "; " + status.line(),
                stall.topics().isEmpty()
                        ? "repair that; the task continues by itself"
                        : "check the brokers, a schema registry, and the size limits of the producer and the topic");
    }

    /** None if Kafka can't be asked: the task's own note is then the best answer. */
    private List<String> missing(List<String> topics) {
        if (topics.isEmpty()) {
            return topics;
        }
        try (KafkaAdmin admin = new KafkaAdmin(worker.client("producer", connector.config()))) {
            Set<String> existing = admin.topics();
            return topics.stream().filter(topic -> !existing.contains(topic)).toList();
        } catch (CommandException | KafkaException e) {
            return List.of();
        }
    }

    private static Health since(OutboxStatus status, Health health) {
        return status.oldest()
                .map(age -> health.beginning(Instant.now().minus(age)))
                .orElse(health);
    }

    private OutboxInspector inspector() {
        return OutboxInspector.open(worker.resolve(connector.config()));
    }
}
