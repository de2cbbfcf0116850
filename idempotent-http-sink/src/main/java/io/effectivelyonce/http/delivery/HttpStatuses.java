package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Statuses;
import io.effectivelyonce.http.config.RequestOptions;

/** Classifies HTTP statuses for the purposes of backoff and retries. */
public final class HttpStatuses implements Statuses {
    @Override
    public WaitCause waitCause(String cause) {
        return switch (cause) {
            case Reconciliation.CAUSE -> WaitCause.RECONCILE;
            case AttemptResult.NO_CREDENTIALS -> WaitCause.CREDENTIALS;
            default -> WaitCause.ofHttp(cause);
        };
    }

    @Override
    public boolean mayBeNewAddress(String cause) {
        return ResponseClassifier.NOT_FOUND.contains(Integer.parseInt(cause));
    }

    @Override
    public boolean isConflict(String cause) {
        return cause.equals("409");
    }

    @Override
    public String contentOption() {
        // A server that expects TLS rejects every request of an http:// address with status 400.
        return RequestOptions.BODY + ", and whether " + RequestOptions.URL + " must begin with https://";
    }

    @Override
    public String repeatedRefusal(String lastMessage) {
        return "the endpoint rejects the request repeatedly (" + lastMessage
                + "); compare the record with what the endpoint's API expects";
    }

    @Override
    public String cautionIfUnknown() {
        return ". Resolve every request in doubt before you add an idempotency key. Otherwise the sink"
                + " repeats it under a key that the endpoint has never seen";
    }
}
