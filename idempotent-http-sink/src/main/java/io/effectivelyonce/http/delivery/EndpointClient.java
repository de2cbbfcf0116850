package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.metrics.WaitOrigin;
import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Delivery;
import io.effectivelyonce.delivery.oauth.NoCredentialsException;
import io.effectivelyonce.http.credentials.ConfiguredCredentials;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpResult;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes HTTP requests to the endpoint, with the credentials. Used only by the delivery thread, on which the callbacks
 * also run.
 */
final class EndpointClient {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointClient.class);

    /** How much of a response body is read. It is never logged. */
    static final int MAX_RESPONSE_BYTES = 64 * 1024;

    /**
     * If an endpoint closes an idle connection just when a request is sent, the outcome is unknown. So a request that
     * can't be repeated uses no connection that was idle for longer than this. Endpoints wait longer; Gunicorn, for
     * instance, for two seconds.
     */
    private static final Duration MAX_IDLE = Duration.ofSeconds(1);

    /**
     * The result of a request.
     *
     * @param renewCredentials to be called after a failure; returns whether the credentials were refused and there are
     *     new ones
     */
    record Exchange(HttpResult result, BooleanSupplier renewCredentials) {}

    private final AsyncSender sender;
    private final ConfiguredCredentials credentials;
    private final Executor thread;

    /** The headers by which an endpoint may recognise an event, so that a question must not repeat them. */
    private final Set<String> idHeaders;

    EndpointClient(AsyncSender sender, ConfiguredCredentials credentials, Executor thread, Set<String> idHeaders) {
        this.sender = sender;
        this.credentials = credentials;
        this.thread = thread;
        this.idHeaders = idHeaders;
    }

    /** Whether a body has broken off or stalled. A body that is only longer than what is read has not. */
    static boolean hasBrokenOff(HttpResult.Response response) {
        return !response.isComplete() && response.body().length < MAX_RESPONSE_BYTES;
    }

    /** Fetches a token if one is needed, and calls one of the callbacks; immediately if nothing has to be fetched. */
    void prepare(Runnable ready, Consumer<AttemptResult> failed) {
        credentials.prepare(
                thread,
                missing -> missing.map(AttemptResult::withoutCredentials).ifPresentOrElse(failed, ready));
    }

    /** Whether there are credentials: the endpoint may have refused the token since {@link #prepare}. */
    boolean isReady() {
        return credentials.areReady();
    }

    /**
     * Sends the request of a record once. Only while this client {@linkplain #isReady is ready}.
     *
     * @param repeatable whether the request may be sent again if its response is lost
     * @param notSent is called instead of {@code answered} if the request could not even begin
     */
    void send(
            DeliveryRequest request, boolean repeatable, Consumer<Exchange> answered, Consumer<AttemptResult> notSent) {
        exchange(
                request,
                repeatable,
                () -> {
                    HttpRequest.Builder builder = sender.newRequest(request.uri())
                            .method(
                                    request.method(),
                                    request.body().length == 0
                                            ? BodyPublishers.noBody()
                                            : BodyPublishers.ofByteArray(request.body()));
                    request.headers().forEach(header -> builder.header(header.getKey(), header.getValue()));
                    return builder;
                },
                answered,
                notSent);
    }

    /** Sends a request that changes nothing, with the general headers of a record's request. */
    void ask(
            String method,
            URI uri,
            Delivery<DeliveryRequest> delivery,
            Consumer<Exchange> answered,
            Consumer<AttemptResult> notSent) {
        DeliveryRequest about = delivery.request();
        long start = System.nanoTime();
        Consumer<Exchange> logResult = exchange -> {
            if (LOG.isDebugEnabled()) {
                LOG.debug(
                        "{} as a check for {} ended in {} ms: {}",
                        method,
                        delivery.pending(),
                        Duration.ofNanos(System.nanoTime() - start).toMillis(),
                        exchange.result().summary());
            }
        };
        Supplier<HttpRequest.Builder> question = () -> {
            HttpRequest.Builder builder = sender.newRequest(uri).method(method, BodyPublishers.noBody());
            about.headers().stream()
                    .filter(header -> !header.getKey().equalsIgnoreCase("content-type"))
                    .filter(header -> !carriesKey(header, about))
                    .forEach(header -> builder.header(header.getKey(), header.getValue()));
            return builder;
        };
        if (isReady()) {
            exchange(about.forSigningQuery(), /* repeatable= */ true, question, logResult.andThen(answered), notSent);
        } else {
            notSent.accept(
                    AttemptResult.of(AttemptOutcome.DELAYED, AttemptResult.NO_CREDENTIALS, "a new token is needed")
                            .from(WaitOrigin.Server.CREDENTIAL_SOURCE, /* code= */ 0));
        }
    }

    /**
     * Whether the header has the idempotency key. Its value alone doesn't show that, because a short key can be a part
     * of any value, such as a tenant's number.
     */
    private boolean carriesKey(Map.Entry<String, String> header, DeliveryRequest request) {
        return idHeaders.contains(header.getKey())
                && request.idempotencyKey().filter(header.getValue()::contains).isPresent();
    }

    /** Adds the credentials, and the signature of {@code signed}, to the request from {@code content}, and sends it. */
    private void exchange(
            DeliveryRequest signed,
            boolean repeatable,
            Supplier<HttpRequest.Builder> content,
            Consumer<Exchange> answered,
            Consumer<AttemptResult> notSent) {
        if (!repeatable) {
            sender.closeIdle(MAX_IDLE);
        }
        try {
            List<Map.Entry<String, String>> used = credentials.headersFor(signed);
            HttpRequest.Builder builder = content.get();
            used.forEach(header -> builder.setHeader(header.getKey(), header.getValue()));
            CompletableFuture<Void> unused = sender.sendForStatus(builder.build(), MAX_RESPONSE_BYTES)
                    .thenAccept(result -> thread.execute(() -> {
                        answered.accept(new Exchange(
                                result,
                                () -> result instanceof HttpResult.Response response
                                        && credentials.refused(response.status(), used)));
                    }));
        } catch (NoCredentialsException e) {
            thread.execute(() -> notSent.accept(AttemptResult.withoutCredentials(e)));
        } catch (IllegalArgumentException e) { // its message quotes the value
            thread.execute(() -> notSent.accept(AttemptResult.of(
                    AttemptOutcome.INVALID,
                    "record",
                    "the request can't be sent: its address or one of its headers contains characters"
                            + " that HTTP doesn't allow there")));
        }
    }

    /** Cancels the requests in flight. */
    void close() {
        sender.close();
    }
}
