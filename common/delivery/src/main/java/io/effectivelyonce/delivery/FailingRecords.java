package io.effectivelyonce.delivery;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.delivery.table.Request;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the records that have failed and have no outcome yet. It logs them, and fails the task if an outage outlasts
 * the retry timeout. Used only by the delivery thread.
 */
final class FailingRecords<R extends Request> {
    private static final Logger LOG = LoggerFactory.getLogger(FailingRecords.class);

    private final RetryConfig retry;
    private final EndpointHealth health;
    private final Statuses statuses;
    private final DeliveryMetrics metrics;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    /** When each record first failed, in milliseconds since 1970; the oldest first. */
    private final Map<Delivery<R>, Long> since = new LinkedHashMap<>();

    /** When the first failure after the last outcome of any record happened, in nanoseconds; empty if none has. */
    private OptionalLong withoutOutcomeSince = OptionalLong.empty();

    FailingRecords(RetryConfig retry, EndpointHealth health, Statuses statuses, DeliveryMetrics metrics) {
        this.statuses = statuses;
        this.retry = retry;
        this.health = health;
        this.metrics = metrics;
    }

    /**
     * A request has to be sent again.
     *
     * @throws ConnectException if the time for retries is over
     */
    void add(Delivery<R> delivery, AttemptResult result, String advice, long now) {
        // The cause comes first, so that no wait is shown without it.
        metrics.again(result, result.waitCause().orElseGet(() -> statuses.waitCause(result.cause())));
        since.putIfAbsent(delivery, System.currentTimeMillis());
        publishWaitingSince();
        if (warning.isDue(result.cause())) {
            LOG.warn(
                    "A request will be tried again ({}; {} failing in all): {}. {}; the task skips no record{}.",
                    delivery,
                    since.size(),
                    result.message(),
                    whoWaits(result, now),
                    advice);
        }
        if (result.outcome() != AttemptOutcome.DELAYED) {
            withoutOutcomeSince = OptionalLong.of(withoutOutcomeSince.orElse(now));
            retry.checkTimeout("Sending requests", timeWithoutOutcome(now), delivery + ": " + result.message());
        }
    }

    /** Returns the failures of the record that has failed longest, if the time for retries is over. */
    Optional<Failures> oldestAtTimeout(long now) {
        return retry.isOver(timeWithoutOutcome(now))
                ? since.keySet().stream().findFirst().map(Delivery::failures)
                : Optional.empty();
    }

    /** How long requests have been failing without any record getting its outcome. */
    private Duration timeWithoutOutcome(long now) {
        return Duration.ofNanos(now - withoutOutcomeSince.orElse(now));
    }

    private String whoWaits(AttemptResult result, long now) {
        Duration pause = Duration.ofNanos(health.pauseLeft(now));
        if (pause.toSeconds() < 1) {
            return "The records with the same key wait";
        }
        return "All records wait " + pause.toSeconds() + " s"
                + (result.pause().isPresent() ? ", as the endpoint requests; restart the task to retry sooner" : "");
    }

    /** A record has its outcome, or needs none. That restarts the time for retries, whether it had failed or not. */
    void remove(Delivery<R> delivery) {
        withoutOutcomeSince = OptionalLong.empty();
        if (since.remove(delivery) != null) {
            publishWaitingSince();
        }
    }

    void dropRevoked() {
        since.keySet().stream()
                .filter(delivery -> !delivery.isActive())
                .toList()
                .forEach(this::remove);
    }

    private void publishWaitingSince() {
        metrics.waitingSince(since.isEmpty() ? 0 : since.values().iterator().next());
    }

    Set<Delivery<R>> all() {
        return since.keySet();
    }

    boolean isEmpty() {
        return since.isEmpty();
    }
}
