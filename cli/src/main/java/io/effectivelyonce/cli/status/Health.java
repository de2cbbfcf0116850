package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import java.time.Instant;
import java.util.Optional;

/** What {@code status} says of a connector. */
public record Health(State state, Optional<Long> lag, Optional<Instant> since, String why, String remedy) {
    /** RUNNING is Connect's word, for a connector whose progress the command can't see. */
    public enum State {
        MOVING,
        IDLE,
        RUNNING,
        CANNOT_KNOW,
        BEHIND,
        STUCK,
        UNASSIGNED,
        FAILED,
        PAUSED,
        STOPPED
    }

    /** For a connector about which Kafka could not be asked. */
    public static Health unanswered(Connector connector, String problem) {
        return ConnectHealth.of(connector)
                .orElseGet(() -> of(State.CANNOT_KNOW, problem, "repair that, and ask again"));
    }

    static Health of(State state, String why, String remedy) {
        return new Health(state, Optional.empty(), Optional.empty(), why, remedy);
    }

    Health withLag(long records) {
        return new Health(state, Optional.of(records), since, why, remedy);
    }

    Health beginning(Instant time) {
        return new Health(state, lag, Optional.of(time), why, remedy);
    }

    public boolean isFine() {
        return remedy.isEmpty();
    }
}
