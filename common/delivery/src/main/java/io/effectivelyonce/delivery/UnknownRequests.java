package io.effectivelyonce.delivery;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.sink.RecordException;
import java.time.InstantSource;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and logs requests that are in doubt and have no valid idempotency key. The configuration determines how they
 * are handled.
 */
final class UnknownRequests {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownRequests.class);

    private final OnUnknown choice;
    private final boolean isExplicit;
    private final boolean hasTable;
    private final Statuses statuses;
    private final DeliveryMetrics metrics;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    UnknownRequests(DeliveryConfig config, Statuses statuses, DeliveryMetrics metrics) {
        this.choice = config.onUnknown();
        this.isExplicit = config.isOnUnknownSet();
        this.hasTable = config.deliveryTable().isPresent();
        this.statuses = statuses;
        this.metrics = metrics;
    }

    /** Whether nothing more is sent or asked for such a request. */
    boolean endsAttempts() {
        return choice == OnUnknown.SKIP || choice == OnUnknown.FAIL;
    }

    /** Counts and logs the request, once for each doubt, and returns what to do with it. */
    OnUnknown report(Delivery<?> delivery) {
        if (!delivery.reportDoubtIfNew()) {
            return choice;
        }
        metrics.unknown(choice);
        if (warning.isDue("")) {
            String message = delivery + ": it is unknown whether the request was processed ("
                    + delivery.doubt().orElseThrow().reason() + "), and " + DeliveryOptions.ON_UNKNOWN + " is "
                    + choice.name().toLowerCase(Locale.ROOT) + ". The metric unknown-total counts all such requests.";
            if (isExplicit) {
                LOG.info(message);
            } else {
                LOG.warn(message);
            }
        }
        return choice;
    }

    /** The failure with which the task fails at such a request. */
    RecordException failure(Delivery<?> delivery) {
        return new RecordException(
                RecordException.Reaction.FAIL,
                "it is unknown whether the request was processed ("
                        + delivery.doubt().orElseThrow().reason() + "), and " + MessageParts.UNKNOWN_RESULT
                        + " is fail. Check with the endpoint; then set the status of the event in the delivery"
                        + " table to sent or to not_done, and restart the task" + statuses.cautionIfUnknown());
    }

    /** The failure with which the task fails at an HTML page, if it can't safely send the request again. */
    RecordException failureAtPage(AttemptResult page) {
        return new RecordException(
                RecordException.Reaction.FAIL,
                "it is unknown whether the request was processed (" + page.message()
                        + "). If the endpoint confirms requests with that page, add success:" + page.cause()
                        + ":TEXT to " + DeliveryOptions.RULES
                        + ", with a string that only that page contains. If it is a maintenance page, add retry:"
                        + page.cause() + ":TEXT instead, so that the sink waits and retries. " + howToResume());
    }

    /**
     * The failure with which the task fails at a response whose body contradicts its status.
     *
     * @param result has the reported failure as its excerpt
     */
    RecordException failureAtContradiction(AttemptResult result) {
        String match = ":" + result.cause() + ":" + result.excerpt().orElseThrow();
        return new RecordException(
                RecordException.Reaction.FAIL,
                "it is unknown whether the request was processed (" + result.message()
                        + "). Add the rule for what the service means to " + DeliveryOptions.RULES + ": reject" + match
                        + " if the record is invalid, retry" + match + " if the request may succeed later, wait" + match
                        + " if all requests must wait, or success" + match
                        + " if the request was processed. A rule's string matches anywhere in the body, so check"
                        + " that it occurs exactly so in the failure, and in no successful response; otherwise"
                        + " choose another string. " + howToResume());
    }

    private String howToResume() {
        return hasTable
                ? "An edit restarts the tasks, so keep this order: stop the connector, add the rule, check"
                        + " with the endpoint, set the status of each unknown event in the delivery table to sent"
                        + " or to not_done, and resume the connector"
                : "Then restart the task, which sends the request again";
    }
}
