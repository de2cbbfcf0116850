package io.effectivelyonce.source;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.core.memory.SizeEstimator;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.SqlStateHints;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Row;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the outbox on the task thread. It decides when a poll is due, how many rows to request, and what happens after
 * a failure.
 */
final class OutboxPoller {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxPoller.class);
    private static final int MIN_LIMIT = 128;

    /** The limit while the size of the rows is unknown. */
    private static final int FIRST_LIMIT = 16;

    private final SourceConfig config;
    private final RefreshableConnectionConfig connections;
    private final Optional<BatchOffset> committed;
    private final SqlStateHints hints;
    private final Outage outage;
    private final SourceMetrics metrics;
    private final MemoryPool.Share share;
    private final PollPause pause;
    private final InstantSource clock;
    private final SizeEstimator sizes = new SizeEstimator();
    private OutboxSession session;
    /** Whether the task has finished the batch of the committed offset, which shows that the configuration works. */
    private boolean recovered;
    /** How many rows of the recent size fit into a batch; see {@link #measure}. */
    private long rowsThatFit = FIRST_LIMIT;

    private volatile Instant polledAt = Instant.now();
    private volatile Optional<String> failing = Optional.empty();
    /** When the next poll is due, on the clock of {@link System#nanoTime()}. */
    private long dueAt = System.nanoTime();

    OutboxPoller(
            SourceConfig config,
            RefreshableConnectionConfig connections,
            Optional<BatchOffset> committed,
            TaskMetrics shown,
            MemoryPool memory,
            InstantSource clock) {
        this.clock = clock;
        this.config = config;
        this.connections = connections;
        this.committed = committed;
        this.hints =
                new SqlStateHints(DatabaseOptions.NAMES, Dialects.of(config).hints());
        this.outage = new Outage("Polling table " + config.table(), config.retry());
        this.metrics = new SourceMetrics(shown, outage);
        this.share = memory.join();
        this.pause = new PollPause(config.interval());
    }

    SourceMetrics metrics() {
        return metrics;
    }

    /** The end of the last poll that has worked. Thread-safe. */
    Instant polledAt() {
        return polledAt;
    }

    /** Why polls fail; empty if the last one has worked. Thread-safe. */
    Optional<String> failing() {
        return failing;
    }

    /** Returns whether the next poll is due. */
    boolean awaitDue(Duration atMost) throws InterruptedException {
        long left = dueAt - System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(Math.min(left, atMost.toNanos()));
        return left <= atMost.toNanos();
    }

    /**
     * Sets a confirmed batch as published, and reads the next. Returns empty after a failure, and the caller must then
     * pass the same batch again.
     */
    Optional<OutboxSession.Poll> poll(Batch confirmed) {
        long began = System.nanoTime();
        BooleanSupplier staleCredentials = connections.staleCredentialsCheck();
        // The server converts every row that is asked for, also those for which the batch has no bytes left.
        int limit =
                (int) Math.min(Math.min(config.batchSize(), rowsThatFit), Math.max(MIN_LIMIT, 2 * confirmed.size()));
        try {
            OutboxSession.Poll poll = session().poll(confirmed, limit);
            outage.endAndLogRecovery();
            polledAt = Instant.now();
            failing = Optional.empty();
            measure(poll.batch());
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            metrics.polled(confirmed.size(), poll, took);
            if (LOG.isDebugEnabled() && confirmed.size() + poll.batch().size() > 0) {
                LOG.debug("Poll marked {} as published and read {} in {} ms", confirmed, poll.batch(), took.toMillis());
            }
            dueAt = poll.full()
                    ? began
                    : began + took.plus(pause.after(took, poll.emptySearch())).toNanos();
            poll.first().ifPresent(this::checkSize);
            return Optional.of(poll);
        } catch (SQLException e) {
            failed(e, recovered || staleCredentials.getAsBoolean());
            return Optional.empty();
        } catch (KafkaException e) {
            disconnect();
            throw e;
        } catch (RuntimeException e) {
            disconnect();
            throw RedactedException.taskFailure(
                    "Polling table " + config.table()
                            + " failed unexpectedly; please report this, and restart the task, which skips no row",
                    e);
        }
    }

    /** Finds out how many rows like those of this batch fit into the next one, and into the task's share of memory. */
    private void measure(Batch batch) {
        long memory = batch.memory(sizes);
        long allowed = share.update(memory);
        metrics.holds(memory);
        if (batch.size() > 0) {
            long byOption = (long) config.batchBytes() * batch.size() / Math.max(1, batch.bytes());
            rowsThatFit = Math.max(1, Math.min(byOption, allowed / (memory / batch.size())));
        }
    }

    private OutboxSession session() throws SQLException {
        if (session != null && session.hasExpired()) {
            disconnect();
        }
        if (session == null) {
            session = new OutboxSession(connections.open(), config, clock);
            session.takeOwnership(!recovered && committed.isEmpty());
        }
        if (!recovered) {
            session.recover(committed);
            recovered = true;
        }
        return session;
    }

    private void checkSize(Row first) {
        if (first.values().isEmpty()) {
            throw new ConnectException("The row with key " + first.printedKey() + " in table " + config.table()
                    + " has " + first.bytes() + " bytes, more than " + SourceOptions.BATCH_BYTES
                    + ", and stays unpublished. Raise that option, producer.override.max.request.size and the"
                    + " topic's max.message.bytes, or shorten the row, or mark it as published if its event"
                    + " must never be sent; then restart the task");
        }
    }

    /** Only a configuration that has never worked fails the task. */
    private void failed(SQLException thrown, boolean mayBeTemporary) {
        DatabaseException failure = session == null
                ? SqlStateClassifier.beforeAnyRecord(config.connection().kind(), "connecting", thrown)
                : SqlStateClassifier.ofStatement(config.connection().kind(), "polling table " + config.table(), thrown);
        Optional<String> grants = session == null ? Optional.empty() : session.missingGrants(thrown);
        disconnect();
        String reason = failure.getMessage() + "; " + grants.orElseGet(() -> fix(failure));
        if (!mayBeTemporary && failure.kind() == DatabaseException.Kind.CONFIGURATION) {
            throw new ConnectException(reason);
        }
        failing = Optional.of(reason);
        dueAt = System.nanoTime() + outage.failed(failure.sqlState(), reason).toNanos();
    }

    /**
     * The shared hints for an error that a row causes speak of inserts, and would send the operator to a sequence or a
     * partition.
     */
    private String fix(DatabaseException failure) {
        if (failure.reason().kind() != DatabaseException.Kind.RECORD
                && failure.reason() != FailureCause.RECORD_OR_TABLE) {
            return hints.of(failure);
        }
        return "a constraint, a trigger or the partitions of the table reject "
                + (config.deletesAtOnce() ? "the deletion" : "the update") + " of a published row"
                + (config.condition().isPresent() ? ", or " + SourceOptions.CONDITION + " fails for a row" : "")
                + ". The server's log has the details. Change the table or "
                + (config.deletesAtOnce() ? SourceOptions.RETENTION : SourceOptions.ASSIGNMENTS)
                + "; the task then continues by itself";
    }

    /** Asks the connector to restart the task, and returns whether the database has taken the request. */
    boolean requestRestart() {
        try {
            session().requestRestart();
            return true;
        } catch (SQLException | ConnectException e) {
            disconnect();
            return false;
        }
    }

    /** Sets the confirmed rows as published if the database is connected, and disconnects. */
    void stop(Batch last) {
        share.close();
        try {
            if (session != null && last.size() > 0) {
                session().finish(last);
                LOG.debug("Marked as published what Kafka has confirmed of the last {}", last);
            }
        } catch (SQLException e) {
            LOG.warn(
                    "{}; the next task marks the batch as published or publishes it again",
                    SqlStateClassifier.ofStatement(config.connection().kind(), "Marking the last batch as published", e)
                            .getMessage());
        } catch (ConnectException e) {
            LOG.warn("The last batch stays pending: {}", e.getMessage());
        } finally {
            disconnect();
        }
    }

    private void disconnect() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
