package io.effectivelyonce.http.table;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.http.config.DeliveryOptions;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.RetryConfig;
import io.effectivelyonce.http.config.RetryOptions;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.DatabaseException.Kind;
import io.effectivelyonce.postgres.RefreshableConnectionConfig;
import io.effectivelyonce.postgres.SqlStateHints;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Writes the delivery table. Claims and results that arrive during a transaction go into the next one together. While the database is unavailable,
 * no claim is granted, so no request is sent without being recorded.
 */
public final class DeliveryTableThread {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryTableThread.class);

    private final TableSession session;
    private final RetryConfig retries;
    private final Backoff pauses;
    private final SqlStateHints hints;
    private final TableListener listener;
    private final TableQueue queue = new TableQueue();
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());
    private final Thread thread;
    private boolean worked;

    /** The connector and task, for the worker's log lines. */
    private final Optional<Map<String, String>> logContext = Optional.ofNullable(MDC.getCopyOfContextMap());

    private DeliveryTableThread(
            TableSession session, RetryConfig retries, SqlStateHints hints, TableListener listener, String name) {
        this.session = session;
        this.retries = retries;
        this.pauses = new Backoff(retries.first(), retries.most());
        this.hints = hints;
        this.listener = listener;
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    /**
     * The thread for the configured table, not started yet.
     *
     * @param lease how long no other task can claim a request
     */
    public static DeliveryTableThread of(
            HttpSinkConfig config, RefreshableConnectionConfig connection, Duration lease, TableListener listener) {
        DeliveryTableConfig table = config.deliveryTable().orElseThrow();
        return new DeliveryTableThread(
                new TableSession(new DeliveryTable(table), connection, lease, table.retention()),
                config.retries(),
                new SqlStateHints(DeliveryOptions.NAMES, Map.of()),
                listener,
                config.name() + "-delivery-table");
    }

    /** Starts the thread; it connects when there is something to write. */
    public void start() {
        thread.start();
    }

    public void claim(Claim claim, byte[] request) {
        queue.claim(claim, request);
    }

    public void settle(Claim claim, RequestStatus status) {
        queue.settle(claim, status);
    }

    /** Hands over the claims and results since the last call, to be written in one transaction. */
    public void flush() {
        queue.flush();
    }

    private void run() {
        logContext.ifPresent(MDC::setContextMap);
        try {
            while (!queue.isOver()) {
                TableWork work = queue.take(session.untilCleanup());
                if (!work.isEmpty()) {
                    writeUntilDone(work);
                }
                session.forgetIfDue();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the task doesn't wait any longer
        } catch (ConnectException e) {
            listener.failed(e);
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "Unexpected error in the writer of the delivery table: {} at {}",
                    e.getClass().getName(),
                    (Object) e.getStackTrace());
            listener.failed(new ConnectException("unexpected error in the writer of the delivery table ("
                    + e.getClass().getName()
                    + "; its stack is in the worker's log); restart the task: nothing is lost"));
        } finally {
            session.close();
        }
    }

    private void writeUntilDone(TableWork work) throws InterruptedException {
        Deque<TableWork> parts = new ArrayDeque<>(List.of(work));
        long failingSince = 0;
        while (!parts.isEmpty()) {
            TableWork part = parts.element();
            try {
                session.write(part, listener);
                parts.remove();
                worked = true;
                failingSince = 0;
                pauses.reset();
                warning.over();
            } catch (DatabaseException e) {
                if (e.kind() == Kind.RECORD && part.size() > 1) {
                    parts.remove();
                    part.oneByOne().forEach(parts::addLast);
                } else if (e.kind() == Kind.RECORD && !part.claims().isEmpty()) {
                    parts.remove();
                    Claim claim = part.claims().keySet().iterator().next();
                    listener.claimed(Map.of(claim, new ClaimAnswer.Unwritable(e.getMessage())));
                } else if (e.kind() != Kind.CONFLICT) {
                    failingSince = failingSince == 0 ? System.nanoTime() : failingSince;
                    waitOut(e, Duration.ofNanos(System.nanoTime() - failingSince));
                }
            }
        }
    }

    private void waitOut(DatabaseException failure, Duration failing) throws InterruptedException {
        if (failure.kind() == Kind.CONFIGURATION && !worked) {
            throw new ConnectException(failure.getMessage() + ". What to do: " + hints.of(failure));
        }
        if (retries.outage().filter(most -> failing.compareTo(most) > 0).isPresent()) {
            throw new ConnectException("the delivery table could not be written for " + failing.toMillis()
                    + " ms, which is more than " + RetryOptions.RETRY_TIMEOUT + "; the last reason: "
                    + failure.getMessage()
                    + ". Nothing is lost: restart the task when the database is available, or set -1 to retry forever");
        }
        if (queue.isClosed()) {
            throw new InterruptedException("the task ends before the database is available");
        }
        if (warning.isDue(failure.sqlState())) {
            LOG.warn(
                    "The delivery table can't be written, so nothing new is sent; nothing is lost: {}. What to do: {}",
                    failure.getMessage(),
                    hints.of(failure));
        }
        queue.pause(pauses.next());
    }

    /** Writes the remaining claims and results within {@code atMost}, and ends the thread. */
    public void close(Duration atMost) throws InterruptedException {
        queue.close();
        thread.join(Math.max(1, atMost.toMillis()));
        if (thread.isAlive()) {
            thread.interrupt();
            session.cut();
        }
    }
}
