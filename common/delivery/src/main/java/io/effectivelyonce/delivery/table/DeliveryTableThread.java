package io.effectivelyonce.delivery.table;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitOrigin;
import io.effectivelyonce.core.metrics.WaitingMetrics;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.SqlStateHints;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the delivery table. Attempts and results that arrive during a transaction are batched into the next one.
 * While the database is unavailable, no attempt is granted, so no request is sent without being recorded.
 */
public final class DeliveryTableThread implements RequestStore {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryTableThread.class);

    /** How long a stopped task waits for a failing database, so that a brief outage leaves no request in doubt. */
    private static final Duration MAX_OUTAGE_AFTER_STOP = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final TableConnection connection;
    private final TableTransaction transaction;
    private final Outage outage;
    private volatile WaitCause waitCause = WaitCause.OTHER;
    private volatile Optional<WaitOrigin> waitOrigin = Optional.empty();
    private final SqlStateHints hints = new SqlStateHints(DeliveryOptions.NAMES, Map.of());
    private final Executor caller;
    private final TableQueue queue;
    private final Scheduler.Started thread;

    /**
     * Whether a transaction has succeeded. From then on, an error that looks like a wrong configuration is waited out.
     */
    private boolean hasWritten;

    /**
     * When the present transaction began, in milliseconds since 1970; 0 if there is none. This time is only reported,
     * so it doesn't come from the scheduler, whose clock advances at each reading in a simulation.
     */
    private volatile long transactionSince;

    private volatile boolean ended;

    /**
     * Starts the thread; it connects when there is something to write.
     *
     * @param caller runs the callbacks
     * @param onFailure is called if nothing more will be written
     */
    public DeliveryTableThread(
            DeliveryConfig config,
            TableConnection connection,
            Scheduler scheduler,
            WaitingMetrics waiting,
            Executor caller,
            Consumer<ConnectException> onFailure) {
        this.clock = scheduler;
        this.connection = connection;
        this.transaction = new TableTransaction(config, connection);
        this.queue = new TableQueue(scheduler);
        this.outage = new Outage("Writing to the delivery table", config.retry(), scheduler);
        this.caller = caller;
        waiting.add(outage::since, () -> waitCause, () -> waitOrigin);
        waiting.add(this::slowSince, () -> WaitCause.LOCK);
        this.thread = scheduler.start(
                config.name() + "-delivery-table",
                this::run,
                failure -> caller.execute(() -> onFailure.accept(failure)));
    }

    @Override
    public void claim(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
        queue.add(new TableWork.ClaimRequest(attempt, then));
    }

    @Override
    public void lookUp(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
        queue.addLookUp(new TableWork.ClaimRequest(attempt, then));
    }

    @Override
    public void storeResult(
            DeliveryAttempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then) {
        queue.add(new TableWork.Result(attempt, status, response, then));
    }

    @Override
    public void flush() {
        queue.flush();
    }

    private void run() throws InterruptedException {
        try {
            while (!queue.isOver()) {
                TableWork work = queue.take(connection.untilCleanup());
                if (work.size() > 0) {
                    writeUntilDone(work);
                }
                transactionSince = System.currentTimeMillis();
                connection.purgeExpired();
                transactionSince = 0;
            }
        } finally {
            ended = true;
            connection.close();
        }
    }

    /**
     * Returns when the present transaction began if it is slow, and otherwise 0. A commit can hang without an error, as
     * it does on MySQL while the binary log's disk is full.
     */
    private long slowSince() {
        long since = transactionSince;
        return since == 0 || System.currentTimeMillis() - since < WaitingMetrics.SLOW_TRANSACTION.toMillis()
                ? 0
                : since;
    }

    private Runnable write(TableWork work) throws DatabaseException {
        transactionSince = System.currentTimeMillis();
        try {
            return transaction.write(work);
        } finally {
            transactionSince = 0;
        }
    }

    /**
     * Writes the work, and repeats it after a conflict or an outage. If the database rejects a value, the work is
     * written one by one, so that only the attempt with that value is answered as unwritable.
     */
    private void writeUntilDone(TableWork work) throws InterruptedException {
        Deque<TableWork> parts = new ArrayDeque<>(List.of(work));
        while (!parts.isEmpty()) {
            TableWork part = parts.element();
            BooleanSupplier staleCredentials = connection.staleCredentialsCheck();
            try {
                long start = System.nanoTime();
                Runnable callbacks = write(part);
                if (LOG.isDebugEnabled()) {
                    LOG.debug(
                            "Transaction with {} committed in {} ms",
                            part,
                            Duration.ofNanos(System.nanoTime() - start).toMillis());
                }
                caller.execute(callbacks);
                parts.remove();
                hasWritten = true;
                outage.endAndLogRecovery();
            } catch (DatabaseException e) {
                if (e.kind() == Kind.RECORD && part.canBeReduced()) {
                    LOG.debug("Splitting {}: {}", part, e.getMessage());
                    parts.addAll(parts.remove().oneByOne());
                } else if (e.kind() == Kind.RECORD && part.results().isEmpty()) {
                    TableWork.ClaimRequest request =
                            parts.remove().claimRequests().get(0);
                    caller.execute(() -> request.then().accept(new ClaimResponse.Unwritable(e.getMessage())));
                } else if (e.kind() != Kind.CONFLICT) {
                    waitOut(e, hasWritten || staleCredentials.getAsBoolean());
                } else {
                    LOG.debug("Repeating {}: {}", part, e.getMessage());
                }
            }
        }
    }

    private void waitOut(DatabaseException failure, boolean mayBeTemporary) throws InterruptedException {
        String reason = failure.getMessage() + ". What to do: " + hints.of(failure);
        if ((failure.kind() == Kind.CONFIGURATION && !mayBeTemporary) || queue.isClosed()) {
            throw new ConnectException(reason);
        }
        waitOrigin = Optional.of(new WaitOrigin(WaitOrigin.Server.DATABASE, failure.sqlState()));
        // In the task's commit metadata, UNAVAILABLE stands for the endpoint, so that the CLI can name the right
        // server.
        waitCause = failure.waitCause() == WaitCause.UNAVAILABLE ? WaitCause.TARGET : failure.waitCause();
        queue.pause(outage.failed(failure.sqlState(), reason));
    }

    @Override
    public boolean isWritable() {
        long since = outage.since();
        boolean hasFailed = since != 0
                && (waitCause == WaitCause.CREDENTIALS || clock.millis() - since >= MAX_OUTAGE_AFTER_STOP.toMillis());
        return !ended && !hasFailed && slowSince() == 0;
    }

    @Override
    public void close(Duration atMost) {
        queue.close();
        if (!thread.join(atMost)) {
            connection.cut();
        }
    }
}
