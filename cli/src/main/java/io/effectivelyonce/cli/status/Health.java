package io.effectivelyonce.cli.status;

import java.time.Instant;
import java.util.Optional;

/**
 * The state of a connector, with its cause and the fix.
 *
 * @param since the time at which the state began, if that is known
 * @param fix empty if the state needs no attention
 * @param isAlwaysShown whether the cause is printed without {@code --verbose} even if there is no fix
 */
public record Health(State state, String why, String fix, Optional<Instant> since, boolean isAlwaysShown) {
    /**
     * The states that {@code status} prints. RUNNING is Connect's word, for a connector of which the CLI can't see
     * whether it makes progress.
     */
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

    Health(State state, String why, String fix, Optional<Instant> since) {
        this(state, why, fix, since, false);
    }

    Health(State state, String why, String fix) {
        this(state, why, fix, Optional.empty());
    }

    /** Returns a state that needs neither attention nor an explanation. */
    static Health fine(State state) {
        return new Health(state, "", "");
    }

    /** Returns a state that needs no attention, but whose cause is printed even without {@code --verbose}. */
    static Health alwaysShown(State state, String why) {
        return new Health(state, why, "", Optional.empty(), true);
    }

    static Health stuck(String why, String fix) {
        return new Health(State.STUCK, why, fix);
    }

    /**
     * A server that the CLI's machine can't reach may still be reachable for the worker, so the connector's state is
     * unknown.
     */
    static Health unreachable(String why) {
        return new Health(State.CANNOT_KNOW, why, "check that server, or run the CLI on a worker's machine");
    }

    /** Returns this state of a stopped connector as one that needs no attention, but says how to end it. */
    Health onPurpose(String whyHarmless) {
        return alwaysShown(state, whyHarmless + "; to start it, " + fix);
    }

    boolean needsAttention() {
        return !fix.isEmpty();
    }

    Health withSince(Instant time) {
        return new Health(state, why, fix, Optional.of(time), isAlwaysShown);
    }
}
