package io.effectivelyonce.sink;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.sink.limit.LogRateLimiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports records to the dead letter queue. A record counts as rejected only when its report has completed without an
 * error: Connect itself waits only for reports that existed before {@code preCommit}, and doesn't notice one that has
 * failed already.
 */
final class DeadLetterReporter<E> {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterReporter.class);

    /**
     * A report whose future is already complete when Connect returns it may not have been sent. Such a report is sent
     * at most this many times.
     */
    private static final int ATTEMPTS = 10;

    /**
     * This pause separates the attempts to send a report, so that one short stall of the task's thread can't affect
     * several attempts.
     */
    private static final Duration PAUSE = Duration.ofMillis(200);

    /**
     * A report in progress.
     *
     * @param unconfirmed whether Connect may have returned without having sent anything; see {@link #send}
     * @param sentAt the {@link Scheduler#nanoTime} of this attempt
     */
    private record Report<E>(
            PendingRecord<E> entry,
            RecordException error,
            Future<Void> future,
            boolean unconfirmed,
            int attempt,
            long sentAt) {}

    private final ErrorTolerance tolerance;
    private final Scheduler clock;
    private final LogRateLimiter logLimiter = new LogRateLimiter();
    private final List<Report<E>> inProgress = new ArrayList<>();

    DeadLetterReporter(ErrorTolerance tolerance, Scheduler clock) {
        this.clock = clock;
        this.tolerance = tolerance;
    }

    /**
     * Reports a record.
     *
     * @throws ConnectException if the task has to stop at this record
     */
    void report(PendingRecord<E> entry, RecordException error) {
        String where = Coordinates.of(entry.record());
        if (tolerance.stopsAt(error)) {
            throw new ConnectException(where + ": " + error.getLocalizedMessage() + " (the task fails here: "
                    + tolerance.whyStopped(error) + ")");
        }
        RecordException named = error.withContext(where);
        inProgress.add(send(entry, named, 1));
        if (logLimiter.tryAcquire()) {
            LOG.warn("Rejected: {}", named.getLocalizedMessage());
        } else {
            LOG.debug("Rejected: {}", named.getLocalizedMessage());
        }
    }

    /**
     * Sends a report. If the producer rejects a record at once, for instance because it is too large, Connect drops the
     * failed future and returns a completed one, as if the record were in the DLQ. A report that was really sent is
     * usually still in progress when Connect returns. So a report that is already complete is sent again later to find
     * out whether the producer rejects it.
     */
    private Report<E> send(PendingRecord<E> entry, RecordException error, int attempt) {
        if (attempt > 1) {
            LOG.debug("Repeating the dead letter of {}: Connect may not have sent attempt {}", entry, attempt - 1);
        }
        Future<Void> future = submit(entry, error);
        return new Report<>(entry, error, future, tolerance.hasQueue() && future.isDone(), attempt, clock.nanoTime());
    }

    /** Connect converts and sends the record here, and may throw any exception. */
    private Future<Void> submit(PendingRecord<E> entry, RecordException error) {
        try {
            return tolerance.reporter().report(entry.record(), tolerance.logsReports() ? error : error.showingDetail());
        } catch (RuntimeException e) {
            throw failed(entry, error, e);
        }
    }

    /**
     * Calls the consumer with each record whose report has completed.
     *
     * @throws ConnectException if a report failed: the record has no outcome, so the task must not commit an offset
     *     beyond it
     */
    void processCompleted(BiConsumer<PendingRecord<E>, RecordException> rejected) {
        ListIterator<Report<E>> reports = inProgress.listIterator();
        while (reports.hasNext()) {
            Report<E> report = reports.next();
            if (!report.entry().assignment().isActive()) {
                reports.remove();
            } else if (report.future().isDone() && !Thread.currentThread().isInterrupted()) {
                // Kafka's futures throw on an interrupted thread, even if they are complete
                reports.remove();
                requireSuccess(report);
                if (report.unconfirmed()) {
                    reports.add(repeatAfterPause(report));
                } else {
                    rejected.accept(report.entry(), report.error());
                }
            }
        }
    }

    /** Forgets the reports in progress, when the task stops. */
    void clear() {
        inProgress.clear();
    }

    private Report<E> repeatAfterPause(Report<E> report) {
        if (report.attempt() == ATTEMPTS) {
            throw failed(report, null);
        }
        boolean due = clock.nanoTime() - report.sentAt() >= PAUSE.toNanos();
        return due ? send(report.entry(), report.error(), report.attempt() + 1) : report;
    }

    private static void requireSuccess(Report<?> report) {
        try {
            report.future().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(report, e);
        } catch (ExecutionException e) {
            throw failed(report, e.getCause());
        } catch (CancellationException e) {
            throw failed(report, e);
        }
    }

    private static ConnectException failed(Report<?> report, Throwable cause) {
        return failed(report.entry(), report.error(), cause);
    }

    private static ConnectException failed(PendingRecord<?> entry, RecordException error, Throwable cause) {
        String found = error.getMessage().contains(RecordException.FOLLOWS)
                ? MessageParts.ONLY_WAITS
                : "the record was rejected";
        return new ConnectException(
                Coordinates.of(entry.record())
                        + ": " + found
                        + ", but could not be written to the dead letter queue; the worker's log says why (\"Could"
                        + " not produce message to dead letter queue\"). For a record that is too large raise"
                        + " producer.override.max.request.size of the connector and max.message.bytes of the DLQ"
                        + " topic. Otherwise check that the topic in errors.deadletterqueue.topic.name exists and"
                        + " that the worker may write to it",
                cause);
    }
}
