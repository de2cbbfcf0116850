package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Delivery;
import io.effectivelyonce.delivery.DeliveryMetrics;
import io.effectivelyonce.delivery.Sender;
import io.effectivelyonce.delivery.Statuses;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.http.config.EventIdUses;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.credentials.ConfiguredCredentials;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpResult;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends individual requests, and classifies their responses. */
public final class RequestSender implements Sender<DeliveryRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(RequestSender.class);

    private final EndpointClient client;
    private final ResponseRules rules;
    private final ResponseClassifier classifier;
    private final ResponseExcerpts excerpts;
    private final Deletions deletions;
    private final Reconciliation reconciliation;
    private final DeliveryMetrics metrics;
    private final Scheduler clock;

    /** Whether the endpoint recognises a repeated request by its idempotency key. */
    private final boolean keyed;

    /**
     * Whether an outage is probed with OPTIONS, because each record that probed it would end with an unknown outcome.
     */
    private final boolean probes;

    /** Whether an outage has left a request unknown, and no OPTIONS request has got through since. */
    private boolean probeDue;

    /**
     * Creates a sender without contacting the endpoint.
     *
     * @param http sends to the endpoint; closed with this sender
     * @param thread runs the callbacks
     */
    public RequestSender(
            HttpSinkConfig config,
            AsyncSender http,
            ConfiguredCredentials credentials,
            Executor thread,
            DeliveryMetrics metrics,
            Scheduler clock) {
        this.clock = clock;
        this.client = new EndpointClient(http, credentials, thread, EventIdUses.inHeaders(config));
        this.rules = config.responseRules();
        this.classifier = new ResponseClassifier(rules, config.urlDependsOnRecord());
        this.excerpts = new ResponseExcerpts(config);
        this.deletions = new Deletions(client, clock);
        this.reconciliation = new Reconciliation(client, rules, config.settlingTime(), clock);
        this.metrics = metrics;
        this.keyed = config.reliesOnKeys();
        this.probes = !keyed && config.deliveryTable().isPresent();
    }

    @Override
    public void prepare(Delivery<DeliveryRequest> delivery, Runnable ready, Consumer<AttemptResult> failed) {
        client.prepare(probeDue ? () -> probe(delivery, ready, failed) : ready, failed);
    }

    /** Sends OPTIONS, and calls {@code ready} if the endpoint itself responds. The status 0 stands for no response. */
    private void probe(Delivery<DeliveryRequest> delivery, Runnable ready, Consumer<AttemptResult> failed) {
        client.ask(
                "OPTIONS",
                delivery.request().uri(),
                delivery,
                exchange -> {
                    int status = exchange.result() instanceof HttpResult.Response response ? response.status() : 0;
                    probeDue = status == 0 || ResponseClassifier.GATEWAY.contains(status);
                    if (probeDue) {
                        failed.accept(AttemptResult.of(
                                AttemptOutcome.PAUSED,
                                status == 0 ? "none" : Integer.toString(status),
                                "the endpoint is still unavailable: an OPTIONS request gets "
                                        + (status == 0 ? "no response" : "status " + status)
                                        + ". If the endpoint never responds to OPTIONS requests, restart the task when the"
                                        + " endpoint is available again"));
                    } else {
                        ready.run();
                    }
                },
                failed);
    }

    @Override
    public boolean isReady() {
        return !probeDue && client.isReady();
    }

    @Override
    public void send(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
        long start = clock.nanoTime();
        DeliveryRequest request = withEarlierBody(delivery);
        metrics.sending(request.body().length);
        Consumer<AttemptResult> ended = result -> {
            Duration took = Duration.ofNanos(clock.nanoTime() - start);
            metrics.ended(took);
            log(delivery, request, result, took);
            probeDue |= probes && result.mayBeDone() && result.outcome().isOutage();
            deletions.confirm(delivery, result, start, then);
        };
        client.send(request, keyed, exchange -> ended.accept(classify(delivery, exchange)), ended);
    }

    /**
     * Returns the request, with the body of an earlier attempt if that may have been processed. The endpoint may hold
     * that body under the idempotency key, and would then refuse another one.
     */
    private static DeliveryRequest withEarlierBody(Delivery<DeliveryRequest> delivery) {
        DeliveryRequest current = delivery.request();
        byte[] earlier = delivery.earlierBody().orElse(current.body());
        if (Arrays.equals(earlier, current.body())) {
            return current;
        }
        if (delivery.rememberIfFirst(Delivery.Once.OTHER_BODY)) {
            LOG.warn(
                    "{}: the sink sends the stored body of an earlier attempt, which the endpoint may have"
                            + " processed, although the record now produces another body. If the record or the"
                            + " template was corrected, this request lacks the correction; see"
                            + " docs/reference/http-rules.md#correct-a-request-that-is-in-doubt",
                    delivery);
        }
        return current.withBody(earlier);
    }

    /** The address is left out, because it may contain values of the record or a secret. */
    private static void log(
            Delivery<DeliveryRequest> delivery, DeliveryRequest request, AttemptResult result, Duration took) {
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "{} for {} with {} bytes ended in {} ms: {} ({})",
                    request.method(),
                    delivery.pending(),
                    request.body().length,
                    took.toMillis(),
                    result.outcome().name().toLowerCase(Locale.ROOT),
                    result.message().isEmpty() ? "status " + result.cause() : result.message());
        }
    }

    private AttemptResult classify(Delivery<DeliveryRequest> delivery, EndpointClient.Exchange exchange) {
        if (exchange.result() instanceof HttpResult.Response response) {
            AttemptResult result = classify(delivery.request(), response);
            if (result.outcome() == AttemptOutcome.FORBIDDEN) {
                result = result.waitingFor(WaitCause.CREDENTIALS); // also if a certificate is refused with status 400
            }
            boolean hasNewCredentials = !result.outcome().isSuccess()
                    && exchange.renewCredentials().getAsBoolean()
                    && delivery.rememberIfFirst(Delivery.Once.NEW_CREDENTIALS);
            return result.atOnceIf(hasNewCredentials);
        }
        HttpResult.NoResponse none = (HttpResult.NoResponse) exchange.result();

        boolean mayHaveArrived = none.failure() == Failure.TOO_LATE || none.failure() == Failure.CUT;
        // The endpoint may only have closed an idle connection, and the idempotency key makes a repeat harmless.
        boolean retryAtOnce =
                none.failure() == Failure.CUT && keyed && delivery.rememberIfFirst(Delivery.Once.LOST_CONNECTION);
        return mayHaveArrived
                ? AttemptResult.inDoubt(AttemptOutcome.UNAVAILABLE, "none", none.message())
                        .atOnceIf(retryAtOnce)
                : AttemptResult.of(AttemptOutcome.UNAVAILABLE, "none", none.message());
    }

    private AttemptResult classify(DeliveryRequest request, HttpResult.Response response) {
        int status = response.status();
        Function<String, Optional<String>> header = response.headers()::firstValue;
        Supplier<String> body = () -> new String(response.body(), StandardCharsets.UTF_8);
        String cause = Integer.toString(status);
        ResponseClassifier.Meaning meaning = classifier.classify(request.method(), status, header, body);
        if (EndpointClient.hasBrokenOff(response) && rules.lacksTextOfFirstRule(status, body.get())) {
            String message = "status " + status + ", with a body that was truncated or stalled before "
                    + DeliveryOptions.RULES + " could be applied";
            boolean mayBeDone = meaning.outcome().isSuccess() || meaning.mayBeDone() || rules.mayMeanProcessed(status);
            AttemptOutcome retried = ResponseClassifier.whenRetried(status);
            AttemptResult unjudged = mayBeDone
                    ? AttemptResult.inDoubt(retried, cause, message)
                    : AttemptResult.of(retried, cause, message);
            return unjudged.withPause(RequestedPause.in(header, clock.instant()));
        }
        if (meaning.outcome() == AttemptOutcome.DELIVERED) {
            Optional<AttemptResult> doubt = asPage(response).or(() -> asReportedFailure(response));
            if (doubt.isPresent() && rules.meaning(status, body.get()).isEmpty()) {
                return doubt.get().withPause(RequestedPause.in(header, clock.instant()));
            }
            return AttemptResult.delivered(cause)
                    .withPause(RequestedPause.afterSuccess(header, clock.instant()))
                    .withExcerpt(excerpts.ofSuccess(header, response.body()));
        }
        String message = switch (meaning.outcome()) {
            case INVALID ->
                "the endpoint rejects the request (status " + status
                        + "), and by the configured rules the record is invalid; compare it with what the"
                        + " endpoint's API expects";
            default -> "status " + status + explanation(request.uri(), response) + ResponseClassifier.fix(status, body);
        };
        AttemptResult failure = meaning.mayBeDone()
                ? AttemptResult.inDoubt(meaning.outcome(), cause, message)
                : AttemptResult.of(meaning.outcome(), cause, message);
        return failure.withPause(RequestedPause.in(header, clock.instant()))
                .withExcerpt(excerpts.ofFailure(response.body()))
                .keyConflictIf(ResponseClassifier.isKeyConflict(status, body));
    }

    private static Optional<AttemptResult> asReportedFailure(HttpResult.Response response) {
        String cause = Integer.toString(response.status());
        // A user who lists another status as a success expects a body that reports a failure.
        return ReportedFailures.in(response)
                .filter(field -> response.status() / 100 == 2)
                .map(field -> AttemptResult.inDoubt(
                                AttemptOutcome.CONTRADICTED,
                                cause,
                                "status " + cause + " with " + field + " in its body")
                        .withExcerpt(Optional.of(field)));
    }

    /** Returns the result for a response that is an HTML page or may be one, and empty for any other response. */
    private static Optional<AttemptResult> asPage(HttpResult.Response response) {
        String cause = Integer.toString(response.status());
        if (HtmlPages.isUndecided(response)) {
            String message =
                    "status " + cause + ", with a body that was truncated or stalled, and may be a maintenance page";
            return Optional.of(AttemptResult.inDoubt(AttemptOutcome.FAILED, cause, message));
        }
        return HtmlPages.isPage(response)
                ? Optional.of(
                        AttemptResult.inDoubt(AttemptOutcome.PAGE, cause, "status " + cause + " with an HTML page")
                                .waitingFor(WaitCause.UNAVAILABLE))
                : Optional.empty();
    }

    /**
     * Redirects aren't followed, but usually show what is wrong with the address. Only the host is logged, because the
     * rest may contain secrets.
     */
    private static String explanation(URI requested, HttpResult.Response response) {
        if (response.status() / 100 != 3) {
            return "";
        }
        try {
            return response.headers()
                    .firstValue("location")
                    .map(requested::resolve)
                    .map(URI::getHost)
                    .map(host -> host.equals(requested.getHost())
                            ? ", a redirect to another path or scheme of the same host, which is never followed"
                            : ", a redirect to the host " + host + ", which is never followed")
                    .orElse("");
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    @Override
    public void reconcile(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
        reconciliation.ask(delivery, then);
    }

    @Override
    public void delivered(Delivery<DeliveryRequest> delivery) {
        delivery.request().outcomeQuery().ifPresent(reconciliation::delivered);
    }

    @Override
    public Statuses statuses() {
        return new HttpStatuses();
    }

    @Override
    public void close() {
        client.close();
    }
}
