package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks a writer's back-off state. If another session locks the same rows as a batch, the batch backs off by rolling
 * back. Its writer then goes through the {@linkplain Stage stages}, which {@link AttemptPolicy} applies to the next
 * attempts. Only the writer's thread uses this class.
 *
 * <pre>
 * when                                                           the stage becomes
 * a batch backs off, and took no turn or only its first one      IN_TURNS
 * a batch backs off in its second turn in a row, or a later one  EACH_EVENT if the loop is safe, otherwise HALVED
 * no batch has backed off for FEWER_LOCKS_FOR                    IN_TURNS, from EACH_EVENT or HALVED
 * the writer has another session                                 IN_TURNS, from EACH_EVENT
 * no batch has backed off for TURNS_FOR                          FREE
 * </pre>
 */
final class LockContention {
    private static final Logger LOG = LoggerFactory.getLogger(LockContention.class);

    /** After this time the writer tries a whole batch again, which may hold up the other session for a moment. */
    private static final Duration FEWER_LOCKS_FOR = Duration.ofSeconds(5);

    /**
     * The writer takes turns for longer than it takes fewer locks, so that its next whole batch still waits for its
     * turn. Turns must end, because a single brief lock on a table starts them, and they slow down tasks that share no
     * row.
     */
    private static final Duration TURNS_FOR = Duration.ofSeconds(9);

    /** The first batch in its turn can still meet a task that doesn't take turns yet. */
    private static final int TRIES_IN_TURNS = 2;

    enum Stage {
        /** No batch has backed off lately. */
        FREE,
        /**
         * Whole batches wait for those of the other writers that have backed off. If only the sink's tasks lock the
         * rows, that is enough, and much faster than single events.
         */
        IN_TURNS,
        /** Turns were not enough, so the server's loop also commits each event separately. */
        EACH_EVENT,
        /**
         * Turns were not enough, and the loop isn't available or would weaken a guarantee. Each batch that backs off
         * halves the size of the next ones.
         */
        HALVED
    }

    /** @param batchLimit how many records an attempt may have */
    record State(Stage stage, int batchLimit) {
        static State of(Stage stage) {
            return new State(stage, Integer.MAX_VALUE);
        }
    }

    private final LongSupplier nanoTime;
    private final boolean loopIsSafe;

    /** Holds the state that began when a batch last backed off. It wears off with the time since then. */
    private State latest = State.of(Stage.FREE);

    /** When a batch last backed off, in nanoseconds of the monotonic clock. */
    private long gaveWayAt;
    /** How many batches in a row have backed off although they took their turn. */
    private long failedTurns;

    private boolean logged;

    /**
     * Holds the session whose batch last backed off. A later session may have other plans, or a server without the
     * loop.
     */
    private Optional<WriteSession> gaveWayIn = Optional.empty();

    LockContention(JdbcSinkConfig config, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        // The loop commits events before their offsets, so only claims or versions keep a crash from repeating them.
        this.loopIsSafe = config.recognisesRepeats() && config.transactionPerEvent() == TransactionPerEvent.AUTO;
    }

    /** Returns the state for the next attempt. */
    State state(WriteSession session) {
        if (latest.stage() == Stage.FREE || hasElapsed(TURNS_FOR, gaveWayAt)) {
            return State.of(Stage.FREE);
        }
        boolean lostLoop = latest.stage() == Stage.EACH_EVENT && !gaveWayIn.equals(Optional.of(session));
        return lostLoop || hasElapsed(FEWER_LOCKS_FOR, gaveWayAt) ? State.of(Stage.IN_TURNS) : latest;
    }

    /** Moves to the next stage after an attempt was rolled back. This method must be called between transactions. */
    void backOff(WriteSession session, Attempt attempt) {
        // This depends on the attempt, not on the clock. Otherwise a batch that takes longer than the turns would be
        // repeated forever.
        failedTurns = attempt.takesTurn() ? failedTurns + 1 : 0;
        if (failedTurns < TRIES_IN_TURNS) {
            latest = State.of(Stage.IN_TURNS);
        } else {
            latest = loopIsSafe && session.acceptsLoop()
                    ? State.of(Stage.EACH_EVENT)
                    : new State(Stage.HALVED, attempt.size() / 2);
            logOnce();
        }
        gaveWayIn = Optional.of(session);
        gaveWayAt = nanoTime.getAsLong();
    }

    private void logOnce() {
        if (!logged) {
            logged = true;
            LOG.info(
                    "A batch has backed off from another session that locks the same rows. For {} seconds, the sink"
                            + " {}. The metric batches-given-way-total counts how often that happens.",
                    FEWER_LOCKS_FOR.toSeconds(),
                    latest.stage() == Stage.EACH_EVENT ? "commits each event separately" : "writes smaller batches");
        }
    }

    private boolean hasElapsed(Duration time, long since) {
        return nanoTime.getAsLong() - since >= time.toNanos();
    }
}
