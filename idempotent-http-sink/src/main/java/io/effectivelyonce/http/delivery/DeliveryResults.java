package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.http.config.RequestOptions;
import io.effectivelyonce.http.config.RetryOptions;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.WriteResult;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes outcomes to the task in batches, and logs failures. Used only by the delivery thread. */
final class DeliveryResults {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryResults.class);

    private final ResultQueue<DeliveryRequest> queue;
    private final ErrorTolerance tolerance;
    private final Optional<Duration> longestOutage;
    private final DeliveryMetrics metrics;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());
    private List<WriteResult<DeliveryRequest>> settled = new ArrayList<>();
    private boolean stopped;

    /**
     * @param longestOutage how long to retry while no request succeeds; empty to retry forever
     */
    DeliveryResults(
            ResultQueue<DeliveryRequest> queue,
            ErrorTolerance tolerance,
            Optional<Duration> longestOutage,
            DeliveryMetrics metrics) {
        this.queue = queue;
        this.tolerance = tolerance;
        this.longestOutage = longestOutage;
        this.metrics = metrics;
    }

    void done(PendingRecord<DeliveryRequest> record, Outcome outcome) {
        settled.add(new WriteResult.Done<>(record, outcome));
    }

    /** The record is invalid. Returns whether the task stops at it, so that nothing more may be sent. */
    boolean rejected(PendingRecord<DeliveryRequest> record, RecordException fault) {
        settled.add(new WriteResult.Rejected<>(record, fault));
        boolean stops = record.assignment().isActive() && tolerance.stopsAt(fault);
        stopped |= stops;
        return stops;
    }

    /**
     * A request has to be sent again.
     *
     * @param advice about the record, appended to the reason in the log
     * @param outage how long no request has succeeded
     * @param pause how long all requests wait; zero or less if only those with the same key do
     */
    void again(AttemptResult result, String advice, Duration outage, Duration pause) {
        metrics.again(result.cause());
        String why = result.message() + remedy(result.outcome()) + advice;
        if (longestOutage.filter(most -> outage.compareTo(most) > 0).isPresent()) {
            fail(
                    new ConnectException(
                            "no request has succeeded for " + outage.toMillis() + " ms, which is more than "
                                    + RetryOptions.RETRY_TIMEOUT + "; the last reason: " + why
                                    + ". Nothing is lost: restart the task when the receiver is available, or set -1 to retry forever"));
        }
        if (!warning.isDue(result.cause())) {
            return;
        }
        if (pause.toSeconds() < 1) {
            LOG.warn("A request will be tried again: {}. The records with the same key wait; nothing is lost.", why);
        } else {
            LOG.warn(
                    "A request will be tried again: {}. All records wait {} s{}; nothing is lost.",
                    why,
                    pause.toSeconds(),
                    result.pause().isPresent() ? ", as the receiver requests; restart the task to retry sooner" : "");
        }
    }

    private static String remedy(AttemptOutcome outcome) {
        return switch (outcome) {
            case MISCONFIGURED -> "; check the credentials, " + RequestOptions.URL + " and " + RequestOptions.METHOD;
            case NOT_FOUND ->
                "; check " + RequestOptions.URL + ", and whether the receiver knows what the record names there";
            case GONE ->
                " to a DELETE, which counts as a duplicate once another request succeeds, or once the receiver's header"
                        + " Allow shows that it accepts DELETE at this address; if neither happens, check "
                        + RequestOptions.URL + ", and if it is right set " + RetryOptions.RULES
                        + "=success:404,410 until all deletions are done";
            default -> "";
        };
    }

    /** The task can't continue. */
    void fail(ConnectException why) {
        stopped = true;
        flush(); // otherwise the outcomes would be lost with the task
        queue.fail(why);
    }

    /** Whether the task stops, so that nothing more may be sent. */
    boolean stopped() {
        return stopped;
    }

    boolean isEmpty() {
        return settled.isEmpty();
    }

    /** Passes on all outcomes since the last call. */
    void flush() {
        if (!settled.isEmpty()) {
            queue.put(settled);
            settled = new ArrayList<>();
        }
    }
}
