package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@code status} says of a connector. */
public record Health(
        State state,
        Optional<Long> lag,
        Optional<Instant> since,
        String why,
        String remedy,
        List<Notice> notices,
        Map<Figure, Number> figures) {
    /** RUNNING is Connect's word, for a connector whose progress the command can't see. */
    public enum State {
        MOVING,
        IDLE,
        RUNNING,
        CANNOT_KNOW,
        BEHIND,
        STUCK,
        LOST,
        UNASSIGNED,
        FAILED,
        PAUSED,
        STOPPED
    }

    /** The numbers that are known of some connectors. Their names are those of the metrics. */
    public enum Figure {
        OPEN_DEAD_LETTERS,
        REQUESTS_IN_DOUBT,
        RETENTION_LEFT_SECONDS,
        BACKLOG_SECONDS
    }

    /** For a connector about which Kafka could not be asked. */
    public static Health unanswered(Connector connector, String problem) {
        return ConnectHealth.of(connector)
                .orElseGet(() -> of(State.CANNOT_KNOW, problem, "repair that, and ask again"));
    }

    static Health of(State state, String why, String remedy) {
        return new Health(state, Optional.empty(), Optional.empty(), why, remedy, List.of(), Map.of());
    }

    Health beginning(Instant time) {
        return new Health(state, lag, Optional.of(time), why, remedy, notices, figures);
    }

    Health withState(State other) {
        return new Health(other, lag, since, why, remedy, notices, figures);
    }

    Health withRemedy(String other) {
        return new Health(state, lag, since, why, other, notices, figures);
    }

    Health with(long lagging, List<Notice> found, Map<Figure, Number> known) {
        return new Health(state, Optional.of(lagging), since, why, remedy, List.copyOf(found), known);
    }

    public boolean isFine() {
        return remedy.isEmpty() && notices.stream().noneMatch(Notice::urgent);
    }
}
