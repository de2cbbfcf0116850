package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Delivery;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseMeaning;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.http.config.TableOptions;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.request.OutcomeQuery;
import io.effectivelyonce.httpcommon.HttpResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Asks the endpoint, at {@code reconcile.url}, whether it has processed a request that is in doubt.
 *
 * <p>A maintenance page doesn't count as an answer. "Yes" is accepted immediately. "No" is accepted only from a
 * complete response, after the settling time and after a control query. During the settling time, the endpoint may
 * still process the request. The control query asks the same address about another request, which is known to be
 * processed. It must say "yes", because a wrong address would say "no" to everything.
 */
final class Reconciliation {
    static final String CAUSE = "reconcile";

    private static final Pattern JSON_START = Pattern.compile("\\s*[{\\[]");

    private final EndpointClient client;

    /**
     * The response rules that have a string. Those with only a status describe the responses to requests, not to
     * queries.
     */
    private final ResponseRules textRules;

    private final Duration settlingTime;
    private final Scheduler clock;

    /** The query for the request that the endpoint has processed last. */
    private Optional<OutcomeQuery> latestDelivered = Optional.empty();

    /**
     * Empty until this task knows of a processed request. It is replaced only when the endpoint says "no" to it,
     * because the latest request may not be visible yet.
     */
    private Optional<OutcomeQuery> controlQuery = Optional.empty();

    Reconciliation(EndpointClient client, ResponseRules rules, Duration settlingTime, Scheduler clock) {
        this.clock = clock;
        this.client = client;
        this.textRules = rules.onlyWithText();
        this.settlingTime = settlingTime;
    }

    void delivered(OutcomeQuery query) {
        latestDelivered = Optional.of(query);
        controlQuery = controlQuery.or(() -> latestDelivered);
    }

    /**
     * Asks about a request that is in doubt. After a "yes" the result is that it was delivered. It is {@code DELAYED}
     * after a "no" within the settling time, and {@code UNRESOLVED} after a later one; both lead to another attempt.
     * Only a "no" that the control query confirms clears the doubt.
     */
    void ask(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
        OutcomeQuery query = delivery.request().outcomeQuery().orElseThrow();
        boolean hasSettled = clock.nanoTime() - delivery.doubt().orElseThrow().latest() >= settlingTime.toNanos();
        sendQuery(delivery, query, then, done -> {
            if (done) {
                then.accept(AttemptResult.delivered(CAUSE));
            } else if (hasSettled) {
                confirmNo(delivery, query, then);
            } else {
                then.accept(AttemptResult.of(
                        AttemptOutcome.DELAYED,
                        CAUSE,
                        TableOptions.RECONCILE_URL
                                + " doesn't know the request, but the endpoint may be working on it until "
                                + TableOptions.RECONCILE_SETTLE + " is over"));
            }
        });
    }

    /** Makes the control query, after the endpoint has said "no" to {@code query}. */
    private void confirmNo(Delivery<DeliveryRequest> delivery, OutcomeQuery query, Consumer<AttemptResult> then) {
        Consumer<Boolean> onControl = found -> then.accept(found ? onConfirmedNo(delivery) : onUnconfirmedNo());
        Optional<OutcomeQuery> control = controlQuery.or(() -> controlQueryFromTable(delivery, query));
        control.ifPresentOrElse(
                known -> sendQuery(delivery, known, /* failed= */ then, onControl), () -> onControl.accept(false));
    }

    /** Returns the query for another event, which the delivery table shows as sent; empty if none can be built. */
    private static Optional<OutcomeQuery> controlQueryFromTable(
            Delivery<DeliveryRequest> delivery, OutcomeQuery query) {
        Optional<String> sentEvent = delivery.doubt().orElseThrow().sentEvent();
        return sentEvent.flatMap(other -> query.about(other, delivery.request().eventId()));
    }

    /** The request was not processed, so it is no longer in doubt, and is sent again at once. */
    private static AttemptResult onConfirmedNo(Delivery<DeliveryRequest> delivery) {
        delivery.clearDoubt();
        String message = TableOptions.RECONCILE_URL + " knows another request but not this one, so it is sent again";
        return AttemptResult.of(AttemptOutcome.UNRESOLVED, CAUSE, message).atOnceIf(true);
    }

    /** The request stays in doubt, and the next control query asks about the latest processed request. */
    private AttemptResult onUnconfirmedNo() {
        controlQuery = latestDelivered;
        return AttemptResult.of(
                        AttemptOutcome.UNRESOLVED,
                        CAUSE,
                        TableOptions.RECONCILE_URL
                                + " doesn't know the request, but it hasn't reported any other request as delivered"
                                + " either, so it may be the wrong address; check this address and "
                                + TableOptions.RECONCILE_TEXT
                                + ", or check with the endpoint, and then set the status of the event in the delivery"
                                + " table to sent or to not_done")
                .waitingFor(WaitCause.OTHER);
    }

    /**
     * Sends a query, and calls one of the callbacks.
     *
     * @param failed gets the failure if there is no response, or one that says neither "yes" nor "no"
     * @param answered gets true for "yes", and false for "no"
     */
    private void sendQuery(
            Delivery<DeliveryRequest> delivery,
            OutcomeQuery query,
            Consumer<AttemptResult> failed,
            Consumer<Boolean> answered) {
        client.ask(
                "GET",
                query.uri(),
                delivery,
                exchange -> {
                    if (exchange.result() instanceof HttpResult.Response response) {
                        Optional<Boolean> answer = answerIn(response, query);
                        if (answer.isPresent()) {
                            answered.accept(answer.get());
                        } else {
                            // The query is repeated at once after renewed credentials, but only once for each record.
                            boolean hasNewCredentials =
                                    exchange.renewCredentials().getAsBoolean()
                                            && delivery.rememberIfFirst(Delivery.Once.NEW_CREDENTIALS);
                            failed.accept(withoutAnswer(response, query).atOnceIf(hasNewCredentials));
                        }
                    } else {
                        failed.accept(withoutResponse((HttpResult.NoResponse) exchange.result()));
                    }
                },
                failed);
    }

    private static AttemptResult withoutResponse(HttpResult.NoResponse none) {
        return AttemptResult.of(
                AttemptOutcome.UNAVAILABLE,
                "none",
                TableOptions.RECONCILE_URL + " doesn't respond (" + none.message() + "); check this address");
    }

    /** Returns whether the request was processed, or empty if the response doesn't show that. */
    private Optional<Boolean> answerIn(HttpResult.Response response, OutcomeQuery query) {
        if (mayBeMaintenancePage(response, query)) {
            return Optional.empty();
        }
        return query.wasDone(response.status(), textOf(response)).filter(done -> done || response.isComplete());
    }

    /**
     * Whether the status is that of an answer, while the body is an HTML page, reports a failure, or is one by the
     * rules. A rule that rejects doesn't show that, because its text can describe a request that was processed.
     */
    private boolean mayBeMaintenancePage(HttpResult.Response response, OutcomeQuery query) {
        int status = response.status();
        String body = textOf(response);
        boolean hasDeliveredText = !query.text().isEmpty() && body.contains(query.text());
        if (!query.done().contains(status) || hasDeliveredText) {
            return false;
        }
        // JSON is no HTML page, but it can quote one, as a provider's answer quotes the email that it has sent.
        ResponseRules rules = JSON_START.matcher(body).lookingAt() ? textRules.withoutMarkup() : textRules;
        // The missing part of the body may have had a rule's text.
        if (EndpointClient.hasBrokenOff(response) && rules.lacksTextOfFirstRule(status, body)) {
            return true;
        }
        return rules.meaning(status, body)
                .map(meaning -> meaning != ResponseMeaning.SUCCESS && meaning != ResponseMeaning.REJECT)
                .orElseGet(() -> HtmlPages.isPage(response)
                        || HtmlPages.isUndecided(response)
                        || ReportedFailures.in(response).isPresent());
    }

    private static String textOf(HttpResult.Response response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private AttemptResult withoutAnswer(HttpResult.Response response, OutcomeQuery query) {
        int status = response.status();
        String body = response.isComplete()
                ? ""
                : " and a body that is truncated or has more than " + EndpointClient.MAX_RESPONSE_BYTES + " bytes";
        String fix = mayBeMaintenancePage(response, query)
                ? "it may be a maintenance page or another failure. If it is the endpoint's usual" + " response, begin "
                        + DeliveryOptions.RULES + " with success:" + status
                        + ":TEXT, with a string that only such responses contain, so that "
                        + TableOptions.RECONCILE_TEXT + " decides"
                : "check this address and the credentials";
        // A query that fails says nothing about the record.
        WaitCause cause = WaitCause.ofHttp(Integer.toString(status));
        return AttemptResult.of(
                        ResponseClassifier.whenRetried(status),
                        Integer.toString(status),
                        TableOptions.RECONCILE_URL + " responds with status " + status + body
                                + ", which doesn't show whether the request was processed; " + fix)
                .waitingFor(cause == WaitCause.RECORD ? WaitCause.OTHER : cause)
                .withPause(RequestedPause.in(response.headers()::firstValue, clock.instant()));
    }
}
