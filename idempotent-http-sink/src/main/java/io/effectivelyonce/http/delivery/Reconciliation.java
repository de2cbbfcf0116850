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

/**
 * Asks the receiver whether it has processed a request. "Yes" counts at once, unless it may be a maintenance page. "No"
 * counts only after the settling time, from a whole response, and if the same address then says "yes" about a request
 * that is known to be processed.
 */
final class Reconciliation {
    static final String CAUSE = "reconcile";

    private final ReceiverClient client;
    private final ResponseRules textRules;
    private final Duration settlingTime;
    private final Scheduler clock;
    private Optional<OutcomeQuery> latest = Optional.empty();

    /**
     * A processed request to ask about. It changes only when the receiver doesn't know it, because the latest may not
     * be visible yet.
     */
    private Optional<OutcomeQuery> control = Optional.empty();

    Reconciliation(ReceiverClient client, ResponseRules rules, Duration settlingTime, Scheduler clock) {
        this.clock = clock;
        this.client = client;
        this.textRules = rules.onlyWithText();
        this.settlingTime = settlingTime;
    }

    void delivered(OutcomeQuery query) {
        latest = Optional.of(query);
        control = control.or(() -> latest);
    }

    void ask(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
        OutcomeQuery query = delivery.request().outcomeQuery().orElseThrow();
        boolean hasSettled = clock.nanoTime() - delivery.doubt().orElseThrow().latest() >= settlingTime.toNanos();
        ask(delivery, query, then, done -> {
            if (done) {
                then.accept(AttemptResult.delivered(CAUSE));
            } else if (hasSettled) {
                confirmNo(delivery, query, then);
            } else {
                then.accept(AttemptResult.of(
                        AttemptOutcome.DELAYED,
                        CAUSE,
                        TableOptions.RECONCILE_URL
                                + " doesn't know the request, but the receiver may be working on it until "
                                + TableOptions.RECONCILE_SETTLE + " is over"));
            }
        });
    }

    private void confirmNo(Delivery<DeliveryRequest> delivery, OutcomeQuery query, Consumer<AttemptResult> then) {
        Consumer<Boolean> onControl = found -> {
            if (found) {
                delivery.clearDoubt();
                String message =
                        TableOptions.RECONCILE_URL + " knows another request but not this one, so it is sent again";
                then.accept(AttemptResult.of(AttemptOutcome.UNRESOLVED, CAUSE, message)
                        .atOnceIf(true));
                return;
            }
            control = latest;
            then.accept(AttemptResult.of(
                            AttemptOutcome.UNRESOLVED,
                            CAUSE,
                            TableOptions.RECONCILE_URL
                                    + " doesn't know the request, but it hasn't reported any other request as"
                                    + " delivered either, so it may be the wrong address; check this address and "
                                    + TableOptions.RECONCILE_TEXT
                                    + ", or ask the receiver, and then set the status of the event in the delivery table to"
                                    + " sent or to not_done")
                    .waitingFor(WaitCause.OTHER));
        };
        control.or(() -> delivery.doubt()
                        .orElseThrow()
                        .sentEvent()
                        .flatMap(other -> query.about(other, delivery.request().eventId())))
                .ifPresentOrElse(known -> ask(delivery, known, then, onControl), () -> onControl.accept(false));
    }

    private void ask(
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
                            boolean hasNewCredentials =
                                    exchange.renewCredentials().getAsBoolean()
                                            && delivery.isFirstTime(Delivery.Once.NEW_CREDENTIALS);
                            failed.accept(withoutOutcome(response, query).atOnceIf(hasNewCredentials));
                        }
                    } else {
                        failed.accept(AttemptResult.of(
                                AttemptOutcome.UNAVAILABLE,
                                "none",
                                TableOptions.RECONCILE_URL + " doesn't respond ("
                                        + ((HttpResult.NoResponse) exchange.result()).message()
                                        + "); check this address"));
                    }
                },
                failed);
    }

    /** Returns whether the request was processed, or empty if the response doesn't show that. */
    private Optional<Boolean> answerIn(HttpResult.Response response, OutcomeQuery query) {
        if (isDoubtfulYes(response, query)) {
            return Optional.empty();
        }
        return query.wasDone(response.status(), textOf(response)).filter(done -> done || response.isComplete());
    }

    /**
     * Whether only the status says "yes", while the rules show that the body may be a maintenance page or another
     * failure. A rule that rejects doesn't show that, because its text can describe a request that was processed.
     */
    private boolean isDoubtfulYes(HttpResult.Response response, OutcomeQuery query) {
        int status = response.status();
        String body = textOf(response);
        if (!query.text().isEmpty() || !query.wasDone(status, body).orElse(false)) {
            return false;
        }
        if (ReceiverClient.hasBrokenOff(response) && textRules.lacksTextOfFirstRule(status, body)) {
            return true;
        }
        ResponseMeaning meaning = textRules.meaning(status, body).orElse(ResponseMeaning.SUCCESS);
        return meaning != ResponseMeaning.SUCCESS && meaning != ResponseMeaning.REJECT;
    }

    private static String textOf(HttpResult.Response response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private AttemptResult withoutOutcome(HttpResult.Response response, OutcomeQuery query) {
        int status = response.status();
        String body = response.isComplete()
                ? ""
                : " and a body that breaks off or has more than " + ReceiverClient.MAX_RESPONSE_BYTES + " bytes";
        String remedy = isDoubtfulYes(response, query)
                ? "by " + DeliveryOptions.RULES + " it may be a maintenance page or another failure. If it is the"
                        + " receiver's usual answer, set " + TableOptions.RECONCILE_TEXT
                : "check this address and the credentials";
        // The refusal of a query says nothing about the record.
        WaitCause cause = WaitCause.ofHttp(Integer.toString(status));
        return AttemptResult.of(
                        ResponseClassifier.whenRetried(status),
                        Integer.toString(status),
                        TableOptions.RECONCILE_URL + " responds with status " + status + body
                                + ", which doesn't show whether the request was processed; " + remedy)
                .waitingFor(cause == WaitCause.RECORD ? WaitCause.OTHER : cause)
                .withPause(RequestedPause.in(response.headers()::firstValue, clock.instant()));
    }
}
