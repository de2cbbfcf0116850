package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.http.config.DeliveryOptions;
import io.effectivelyonce.http.config.OnUnknown;
import io.effectivelyonce.sink.Coordinates;
import java.time.InstantSource;
import java.util.Locale;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs requests with an unknown outcome and without a valid idempotency key. The configuration decides what to do with them. */
final class UnknownRequests {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownRequests.class);

    private final OnUnknown choice;
    private final DeliveryMetrics metrics;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    UnknownRequests(OnUnknown choice, DeliveryMetrics metrics) {
        this.choice = choice;
        this.metrics = metrics;
    }

    OnUnknown choice(Delivery delivery) {
        if (!delivery.reportUnknown()) {
            return choice;
        }
        metrics.unknown(choice);
        if (warning.isDue("")) {
            LOG.warn(
                    "{}: it is unknown whether the request was processed, and {} is {}. The metric unknown-total counts all such requests.",
                    Coordinates.of(delivery.pending().record()),
                    DeliveryOptions.ON_UNKNOWN,
                    choice.name().toLowerCase(Locale.ROOT));
        }
        return choice;
    }

    /** The failure with which the task stops at such a request. */
    static ConnectException failure(Delivery delivery) {
        return new ConnectException(Coordinates.of(delivery.pending().record())
                + ": it is unknown whether the request was processed, and " + DeliveryOptions.ON_UNKNOWN
                + " is fail. Ask the receiver; then set the status of the event in the delivery table to sent or to"
                + " not_done, and restart the task");
    }
}
