package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a writer hold fewer locks at a time, for a while after one of its batches has given way to another session. The
 * server's loop then commits each event separately. Where that loop isn't available or would weaken a guarantee, each
 * batch that gives way halves the size of the next ones. Only the writer's thread uses this class.
 */
final class LockContention {
    private static final Logger LOG = LoggerFactory.getLogger(LockContention.class);

    /** After this time the writer tries a whole batch again, which may hold up the other session for a moment. */
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final Scheduler clock;
    private final boolean loopIsSafe;
    private long periodEnd;
    private int batchLimit = Integer.MAX_VALUE;
    private boolean logged;

    /** Holds the session that has accepted the loop. A later session may have other plans, or another server. */
    private Optional<WriteSession> looping = Optional.empty();

    LockContention(JdbcSinkConfig config, Scheduler clock) {
        this.clock = clock;
        this.periodEnd = clock.nanoTime();
        // The loop commits events before their offsets, so only claims or versions keep a crash from repeating them.
        boolean recognisesRepeats = config.claims().isPresent()
                || config.table().flatMap(TableConfig::guard).isPresent();
        this.loopIsSafe = recognisesRepeats && config.transactionPerEvent() == TransactionPerEvent.AUTO;
    }

    /** Begins the period after a batch with this many records was rolled back, unless taking turns may be enough. */
    void giveWay(WriteSession session, int records) {
        if (session.start().takeTurns()) {
            // If only other tasks lock these rows, whole batches in turns are much faster than single events.
            return;
        }
        looping = loopIsSafe && session.acceptsLoop() ? Optional.of(session) : Optional.empty();
        batchLimit = looping.isPresent() ? Integer.MAX_VALUE : records / 2;
        periodEnd = clock.nanoTime() + PERIOD.toNanos();
        if (!logged) {
            logged = true;
            LOG.info(
                    "A batch has given way to another session that locks the same rows. For {} seconds, the sink {}."
                            + " The metric batches-given-way-total counts how often that happens.",
                    PERIOD.toSeconds(),
                    looping.isPresent() ? "commits each event separately" : "writes smaller batches");
        }
    }

    boolean commitsEachEvent(WriteSession session) {
        return isInPeriod() && looping.equals(Optional.of(session));
    }

    /** Returns how many records a transaction may have now. */
    int batchLimit() {
        return isInPeriod() ? batchLimit : Integer.MAX_VALUE;
    }

    private boolean isInPeriod() {
        return clock.nanoTime() - periodEnd < 0;
    }
}
