package io.effectivelyonce.http.delivery;

import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseMeaning;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.http.config.RequestOptions;
import io.effectivelyonce.httpcommon.CertificateRejection;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Classifies responses by the configured rules and lists, and otherwise by the meaning of the status in HTTP (RFC
 * 9110).
 */
final class ResponseClassifier {
    /**
     * The statuses with which gateways respond for a server that they can't reach; 520 to 530 are those of Cloudflare.
     */
    static final StatusCodes GATEWAY = StatusCodes.parse("408,502-504,520-530");

    private static final StatusCodes CREDENTIALS = StatusCodes.parse("401,403,407");

    /** The account, the address, the method or the version of HTTP; the cause is rarely a single record. */
    private static final StatusCodes CONFIGURATION = StatusCodes.parse("300-399,402,404,405,410,426,501,505");

    static final StatusCodes NOT_FOUND = StatusCodes.parse("404,405,410");

    /**
     * These statuses show that the request was not processed. Any other may follow the work: 302 and 303 lead to its
     * result, and some gateways respond with 503 after a timeout.
     */
    private static final StatusCodes NOT_PROCESSED = StatusCodes.parse("300,301,304-407,409-499,501,505");

    /** Headers that mark a failure as stored under the idempotency key, or as permanent. */
    private static final Map<String, String> PERMANENT_FAILURE = Map.of(
            "idempotent-replayed", "true",
            "stripe-should-retry", "false",
            "x-should-retry", "false");

    /**
     * What a response means. {@link AttemptOutcome#DUPLICATE} is a deletion that has found nothing, which
     * {@link Deletions} has to confirm.
     *
     * @param mayBeDone whether the request may have been processed although it has failed
     */
    record Meaning(AttemptOutcome outcome, boolean mayBeDone) {}

    private final ResponseRules rules;
    private final boolean addressOfRecord;

    /** @param addressOfRecord whether the address depends on the record, which may then be the cause of status 404 */
    ResponseClassifier(ResponseRules rules, boolean addressOfRecord) {
        this.rules = rules;
        this.addressOfRecord = addressOfRecord;
    }

    /**
     * Classifies a response.
     *
     * @param method the method of the request
     * @param header the first value of a header
     * @param body called only if a rule needs it
     */
    Meaning classify(String method, int status, Function<String, Optional<String>> header, Supplier<String> body) {
        Optional<ResponseMeaning> rule = rules.meaning(status, rules.dependOnBody() ? body.get() : "");
        if (rule.isPresent()) {
            return new Meaning(byRule(rule.get(), status), rule.get() == ResponseMeaning.UNKNOWN);
        }
        if (rules.success().contains(status)) {
            return new Meaning(AttemptOutcome.DELIVERED, /* mayBeDone= */ false);
        }
        if (CertificateRejection.matches(status, body)) {
            return new Meaning(AttemptOutcome.FORBIDDEN, /* mayBeDone= */ false);
        }
        boolean mayBeDone = !NOT_PROCESSED.contains(status)
                && !(status == 503 && header.apply("retry-after").isPresent());
        return new Meaning(
                mayBeDone && isPermanentFailure(header) ? AttemptOutcome.REFUSED : byStatus(method, status), mayBeDone);
    }

    private static AttemptOutcome byRule(ResponseMeaning meaning, int status) {
        return switch (meaning) {
            case SUCCESS -> AttemptOutcome.DELIVERED;
            case RETRY, UNKNOWN -> whenRetried(status);
            case REJECT -> AttemptOutcome.INVALID;
            case WAIT -> AttemptOutcome.THROTTLED;
            case DELAY -> AttemptOutcome.DELAYED;
        };
    }

    private AttemptOutcome byStatus(String method, int status) {
        if (CREDENTIALS.contains(status) && !rules.retry().contains(status)) {
            return AttemptOutcome.FORBIDDEN;
        }
        AttemptOutcome retried = whenRetried(status);
        if (retried.isOutage() || rules.retry().contains(status)) {
            return retried;
        }
        if (addressOfRecord && NOT_FOUND.contains(status)) {
            return method.equals("DELETE") && status != 405 ? AttemptOutcome.DUPLICATE : AttemptOutcome.REFUSED;
        }
        return CONFIGURATION.contains(status) ? AttemptOutcome.MISCONFIGURED : AttemptOutcome.REFUSED;
    }

    /** The outcome of a status after which the request is sent again. */
    static AttemptOutcome whenRetried(int status) {
        if (status == 429) {
            return AttemptOutcome.THROTTLED;
        }
        if (status == 503) {
            return AttemptOutcome.PAUSED;
        }
        if (GATEWAY.contains(status) || CREDENTIALS.contains(status)) {
            return AttemptOutcome.UNAVAILABLE;
        }
        return status == 409 ? AttemptOutcome.UNRESOLVED : AttemptOutcome.FAILED;
    }

    /**
     * Whether a response may mean that the key was used with another body: 409, or the IETF draft's 422 or Stripe's 400
     * with a word about it.
     */
    static boolean isKeyConflict(int status, Supplier<String> body) {
        return status == 409
                || ((status == 400 || status == 422)
                        && body.get().toLowerCase(Locale.ROOT).contains("idempoten"));
    }

    /** What to check after this response, as the end of a message. */
    static String fix(int status, Supplier<String> body) {
        if (status / 100 == 2) {
            return "; by " + DeliveryOptions.RULES + " or success.status.codes, this response is not a success";
        }
        if (status == 407) {
            return "; the proxy rejects its credentials, so check http.proxy.user and http.proxy.password";
        }
        if (CertificateRejection.matches(status, body)) {
            return "; the server requires a client certificate that it trusts, so check https.ssl.keystore.location";
        }
        return CREDENTIALS.contains(status) || CONFIGURATION.contains(status)
                ? "; check the credentials, " + RequestOptions.URL + " and " + RequestOptions.METHOD
                        + ". If this status means that the record is invalid, add reject:" + status + ":TEXT to "
                        + DeliveryOptions.RULES + ", with a string that only those responses contain"
                : "";
    }

    private static boolean isPermanentFailure(Function<String, Optional<String>> header) {
        return PERMANENT_FAILURE.entrySet().stream()
                .anyMatch(sign -> header.apply(sign.getKey())
                        .filter(sign.getValue()::equalsIgnoreCase)
                        .isPresent());
    }
}
