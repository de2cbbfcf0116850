package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** All that {@code status} says of a sink: whether it moves, what waits for a person, and what Kafka has forgotten or will. */
public final class SinkStatus {
    private SinkStatus() {}

    public static Health of(Sink sink) {
        Backlog backlog = new Backlog(sink);
        Servers servers = new Servers(sink.connector(), sink.worker());
        OpenEvents open = new OpenEvents(sink, servers);
        Health health = new SinkHealth(sink, backlog, servers, open).find();
        boolean works = health.state() == Health.State.IDLE || health.state() == Health.State.MOVING;
        Optional<Duration> needed = backlog.timeNeeded().filter(time -> works || health.state() == Health.State.BEHIND);
        Optional<Expiry> expiry = Expiry.first(sink, backlog);
        Optional<Notice> lost = new RemovedRecords(sink, backlog.ranges, backlog.commits).report();

        List<Notice> notices = new ArrayList<>();
        needed.ifPresent(time -> notices.add(rate(backlog, time)));
        transaction(backlog).ifPresent(notices::add);
        lost.ifPresent(notices::add);
        expiry.filter(first -> !works || first.isNear(needed))
                .ifPresent(first -> notices.add(first.notice(first.isNear(needed))));
        Optional<Notice> offsets = offsets(sink, backlog);
        offsets.ifPresent(notices::add);
        notices.addAll(open.notices());
        SharedNames.of(sink).ifPresent(notices::add);
        QueueRetention.of(sink, !open.deadLetters().equals(Optional.of(0L))).ifPresent(notices::add);

        Map<Health.Figure, Number> figures = new EnumMap<>(Health.Figure.class);
        open.deadLetters().ifPresent(count -> figures.put(Health.Figure.OPEN_DEAD_LETTERS, count));
        open.inDoubt().ifPresent(count -> figures.put(Health.Figure.REQUESTS_IN_DOUBT, count));
        expiry.ifPresent(first ->
                figures.put(Health.Figure.RETENTION_LEFT_SECONDS, first.left().toSeconds()));
        needed.ifPresent(time -> figures.put(Health.Figure.BACKLOG_SECONDS, time.toSeconds()));

        Health found = health.with(backlog.lag(), notices, figures);
        if (sink.connector().is("STOPPED") && offsets.filter(Notice::urgent).isPresent()) {
            return found.withRemedy("before you resume it, see what that would repeat: effectively-once replay "
                    + sink.name() + " --from beginning");
        }
        if (works && lost.filter(Notice::urgent).isPresent()) {
            return found.withState(Health.State.LOST);
        }
        return works && open.isUnanswered() ? found.withState(Health.State.CANNOT_KNOW) : found;
    }

    private static Notice rate(Backlog backlog, Duration needed) {
        double rate = backlog.rate().orElseThrow();
        return new Notice(
                Notice.Kind.RATE,
                String.format(Locale.ROOT, rate < 10 ? "%.2f" : "%.0f", rate)
                        + " records a second; those that wait now will be done in about " + Notice.roughly(needed),
                false);
    }

    private static Optional<Notice> transaction(Backlog backlog) {
        return backlog.transactions.stream()
                .min(Comparator.comparing(open -> open.since().orElse(Instant.MAX)))
                .map(open -> new Notice(
                        Notice.Kind.TRANSACTION,
                        open.heldBack().size() + " offsets from "
                                + open.heldBack().first()
                                + " on wait for an open transaction"
                                + open.id().map(id -> " of the producer " + id).orElse(""),
                        backlog.hangs(open)));
    }

    /** Kafka forgets the offsets of a group that has had no member for some time. */
    private static Optional<Notice> offsets(Sink sink, Backlog backlog) {
        if (!sink.connector().hasNoLiveTask()) {
            return Optional.empty();
        }
        if (!backlog.commits.isEmpty()) {
            return Optional.of(new Notice(
                    Notice.Kind.OFFSETS,
                    "Kafka forgets them when no task has run for the brokers' offsets.retention.minutes, a week by default",
                    false));
        }
        long records = backlog.ranges.stream().mapToLong(OffsetRange::size).sum();
        return Optional.of(new Notice(
                        Notice.Kind.OFFSETS,
                        "Kafka has none: they have expired, or were never committed. By auto.offset.reset the sink will"
                                + " read " + backlog.readable() + " of the " + records + " offsets in its topics",
                        true))
                .filter(notice -> records > 0);
    }
}
