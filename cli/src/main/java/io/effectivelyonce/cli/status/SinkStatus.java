package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.advice.TopicAdvice;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.kafka.KafkaTransactions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.CollidingTopics;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs all checks of {@code status} for one sink: whether it makes progress, the events that need an operator, and the
 * limits of Kafka's retention.
 */
final class SinkStatus {
    private final Sink sink;
    private final ConnectorStatus status;
    private final Backlog backlog;

    SinkStatus(Sink sink, ConnectorStatus status) {
        this.sink = sink;
        this.status = status;
        this.backlog = new Backlog(sink);
    }

    /** Adds the lag, the notices and the gauges to the connector's status, and returns the sink's health. */
    Health check(Supplier<Set<String>> topicsOfTables) {
        ConnectorServers servers = new ConnectorServers(
                sink.connector(), sink.worker(), sink.cluster().report());
        UnresolvedEvents unresolved = new UnresolvedEvents(sink, servers, status);
        Health health = new SinkHealth(sink, backlog, servers, unresolved, topicsOfTables).diagnose();
        boolean works = health.state() == Health.State.IDLE || health.state() == Health.State.MOVING;
        status.lag = Optional.of(backlog.lag());
        Optional<Duration> timeNeeded = backlog.rate()
                .filter(rate -> works || health.state() == Health.State.BEHIND)
                .map(this::reportRate);
        backlog.firstToExpire(sink.admin()).ifPresent(expiry -> reportExpiry(expiry, timeNeeded, works));
        backlog.transactions.stream()
                .min(Comparator.comparing(each -> each.since().orElse(Instant.MAX)))
                .ifPresent(this::reportTransaction);
        new RemovedRecords(sink).report(status);
        reportOffsets();
        SharedConsumerCheck.conflict(sink).ifPresent(conflict -> status.addUrgent(Notice.Kind.SHARED, conflict));
        reportCollisions();
        boolean hasOpenDeadLetters = !unresolved.areDeadLettersClosed && unresolved.queued > 0;
        DeadLetterRetention.of(sink, hasOpenDeadLetters).ifPresent(status::add);
        QueueAccess.of(sink).ifPresent(status::add);
        if (sink.holdsKeys() && mayReachDatabase(servers)) {
            sink.check("the blocked keys", () -> HeldKeys.of(sink), Optional.<Notice>empty())
                    .ifPresent(status::add);
        }
        if (works) {
            reportWarnings(servers);
        }
        status.add(TopicAdvice.of(sink));

        if (sink.connector().is("STOPPED")) {
            return new Health(health.state(), health.why(), fixForStop(health));
        }
        if (works && (status.isUrgent(Notice.Kind.LOST) || unresolved.countFailed)) {
            Health.State state = status.isUrgent(Notice.Kind.LOST) ? Health.State.LOST : Health.State.CANNOT_KNOW;
            return new Health(state, health.why(), health.fix(), health.since());
        }
        return health;
    }

    private void reportCollisions() {
        CollidingTopics colliding = CollidingTopics.of(sink);
        for (String finding : colliding.findings()) {
            status.add(new Notice(Notice.Kind.COLLISION, finding, colliding.urgent(), /* isAlwaysShown= */ true));
        }
        colliding.whyUnchecked().ifPresent(why -> status.addNonUrgent(Notice.Kind.COLLISION, why));
    }

    /** A running connector isn't validated again, so its operator may never have seen the warnings of its start. */
    private void reportWarnings(ConnectorServers servers) {
        if (sink.connector().kind() == ConnectorKind.JDBC_SINK && mayReachDatabase(servers)) {
            sink.check(
                            "the statements and the retention",
                            () -> sink.inspector().warnings(),
                            List.<String>of())
                    .forEach(warning -> status.addNonUrgent(Notice.Kind.WARNING, warning));
        }
    }

    /**
     * A probe saves the wait for a server that doesn't answer. MySQL gets none, because it blocks a host after 100
     * connections without a login, and the cron job shares its host with a worker.
     */
    private boolean mayReachDatabase(ConnectorServers servers) {
        Database database = Database.of(sink.settings().comparable("connection.url"));
        return database.kind() == DatabaseKind.MYSQL
                || servers.unreachableStore().isEmpty();
    }

    /**
     * Nothing shows whether an application's Kafka listener has worked in the sink's place, and a resumed sink would
     * repeat that work.
     */
    private String fixForStop(Health health) {
        PrintedCommand replay = PrintedCommand.of("replay", sink.name());
        String check = "before you resume it, see what that would repeat: " + replay.with("--from beginning");
        return "during a cutover from or to a listener, don't resume it: start it with "
                + replay.with("--from-group GROUP") + ", or roll back with --to-group. Otherwise, "
                + (status.isUrgent(Notice.Kind.OFFSETS) ? check : health.fix());
    }

    /** Reports the rate, and returns the time that the sink needs for its present backlog at this rate. */
    private Duration reportRate(double rate) {
        Duration needed = Duration.ofSeconds((long) Math.ceil(backlog.lag() / rate));
        String text = String.format(Locale.ROOT, rate < 10 ? "%.2f" : "%.0f", rate)
                + " records per second; the current backlog will be done in about " + Notice.roughly(needed);
        status.addNonUrgent(Notice.Kind.RATE, text);
        status.gauges.put(ConnectorStatus.Gauge.BACKLOG_SECONDS, needed.toSeconds());
        return needed;
    }

    /**
     * An unread record is urgent if half of its topic's retention time is over and the sink won't finish its backlog in
     * the rest.
     */
    private void reportExpiry(Backlog.Expiry expiry, Optional<Duration> timeNeeded, boolean works) {
        Duration left = expiry.left();
        boolean urgent = left.compareTo(expiry.retention().time().orElseThrow().dividedBy(2)) < 0
                && timeNeeded.filter(time -> time.compareTo(left) < 0).isEmpty();
        status.gauges.put(ConnectorStatus.Gauge.RETENTION_LEFT_SECONDS, left.toSeconds());
        if (urgent || !works) {
            String text = "Kafka may remove the unread record " + expiry.record()
                    + (left.isZero() ? " at any time" : " in " + Notice.roughly(left))
                    + (expiry.retention().bySize() && !left.isZero() ? ", or sooner by retention.bytes" : "")
                    + "; if the sink needs longer, raise the topic's retention.ms";
            status.add(Notice.Kind.EXPIRES, text, urgent);
        }
    }

    private void reportTransaction(KafkaTransactions.Open transaction) {
        OffsetRange heldBack = transaction.heldBack();
        String text = heldBack.size() + " offsets from " + heldBack.first() + " on wait for an open transaction"
                + transaction.id().map(id -> " of the producer " + id).orElse("");
        status.add(Notice.Kind.TRANSACTION, text, backlog.hangs(transaction));
    }

    /**
     * Warns about the offsets of a sink without tasks, because Kafka deletes the offsets of a group that has had no
     * member for some time.
     */
    private void reportOffsets() {
        long records = backlog.ranges.stream().mapToLong(OffsetRange::size).sum();
        if (sink.connector().hasNoLiveTask() && !backlog.commits.isEmpty()) {
            String text = "Kafka expires them when no task has run for the brokers' offsets.retention.minutes";
            status.addNonUrgent(Notice.Kind.OFFSETS, text + ", a week by default");
        } else if (sink.connector().hasNoLiveTask() && records > 0) {
            String text = "Kafka has none: they have expired, or were never committed. By auto.offset.reset the sink"
                    + " will read " + backlog.readable() + " of the " + records + " offsets in its topics";
            status.addUrgent(Notice.Kind.OFFSETS, text);
        }
    }
}
