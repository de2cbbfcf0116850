package io.effectivelyonce.httpcommon;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MalformedChunkCodingException;

/**
 * Sends requests over HTTP/1.1, with any number in flight, and each at most once. Every request ends with a result,
 * even without a response. If no part of the request was written, the result reports that, even after a timeout.
 */
public final class HttpSender implements AsyncSender {
    /** The threads that ask for connections, so that a caller never waits for a name server. */
    private static final int THREADS = 4;

    private static final int IDLE_THREAD_SECONDS = 10;

    /** An older connection gets no further request, because its host name may have a new address. */
    private static final Duration MAX_CONNECTION_AGE = Duration.ofMinutes(1);

    private final HttpClientConfig config;
    private final Duration timeout;
    private final ConnectionPool pool;
    private final Set<Exchange> inFlight = ConcurrentHashMap.newKeySet();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            TaskThread.factory("http-sender"),
            new ThreadPoolExecutor.DiscardPolicy());
    private volatile boolean closed;

    /**
     * @param connectTimeout how long opening a connection may take
     * @param timeout how long a request may take from its start to the last byte of the response
     */
    public HttpSender(HttpClientConfig config, Duration connectTimeout, Duration timeout) {
        this(config, connectTimeout, timeout, MAX_CONNECTION_AGE);
    }

    HttpSender(HttpClientConfig config, Duration connectTimeout, Duration timeout, Duration maxConnectionAge) {
        this.config = config;
        this.timeout = timeout;
        this.pool = new ConnectionPool(config, connectTimeout, maxConnectionAge);
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public HttpRequest.Builder newRequest(URI uri) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(timeout);
        config.addHeaders(request);
        return request;
    }

    /**
     * Sends a request and waits for the response.
     *
     * @param maxResponseBytes a longer answer is not read into memory, and the request counts as
     *     {@link Failure#TOO_LONG}
     */
    public HttpResult send(HttpRequest request, long maxResponseBytes) throws InterruptedException {
        CompletableFuture<HttpResult> result = sendAsync(request, maxResponseBytes);
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("no result", e);
        } finally {
            result.cancel(true);
        }
    }

    @Override
    public CompletableFuture<HttpResult> sendAsync(HttpRequest request, long maxResponseBytes) {
        return start(request, maxResponseBytes, /* statusIsEnough= */ false);
    }

    @Override
    public CompletableFuture<HttpResult> sendForStatus(HttpRequest request, int bodyBytes) {
        return start(request, bodyBytes, /* statusIsEnough= */ true);
    }

    @Override
    public void closeIdle(Duration longerThan) {
        pool.closeIdle(longerThan);
    }

    /**
     * Starts a request.
     *
     * @param statusIsEnough whether a response counts even if its body is incomplete
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callbacks can't fail
    private CompletableFuture<HttpResult> start(HttpRequest request, long maxBytes, boolean statusIsEnough) {
        Route route = Route.to(request.uri(), config);
        Exchange exchange = new Exchange(request, route, maxBytes);
        int generation = pool.generation();
        long millis =
                Math.min(timeout.toMillis(), request.timeout().orElse(timeout).toMillis());
        inFlight.add(exchange);
        // The caller gets a copy of the future. If it cancelled the original, the handler wouldn't run.
        CompletableFuture<HttpResult> result = exchange.ended()
                .orTimeout(millis, TimeUnit.MILLISECONDS)
                .handle((none, failure) -> {
                    Optional<HttpResult.Response> response = exchange.response(statusIsEnough);
                    release(exchange, failure, generation);
                    response.ifPresent(config::answered);
                    return response.isPresent() ? response.get() : noResponse(failure, exchange, millis);
                })
                .copy();
        result.whenComplete((any, cancelled) -> giveUp(exchange));
        if (closed) {
            giveUp(exchange);
        }
        threads.execute(() -> {
            if (!exchange.ended().isDone()) {
                pool.connect(route, exchange);
            }
        });
        return result;
    }

    /**
     * Reuses the connection only after a success, and if the pool has discarded none since the request began. A timeout
     * discards all connections: if a firewall has dropped the state of one connection, it has dropped that of the
     * others too, and each would cost another timeout.
     */
    private void release(Exchange exchange, Throwable failure, int generation) {
        inFlight.remove(exchange);
        exchange.release(failure == null && generation == pool.generation());
        if (failure instanceof TimeoutException) {
            pool.discardAll();
        }
    }

    private HttpResult noResponse(Throwable cause, Exchange exchange, long millis) {
        String message = cause instanceof TimeoutException ? "no response within " + millis + " ms" : describe(cause);
        if (isCausedBy(CertificateException.class, cause)) {
            config.handshakeFailed();
            return new HttpResult.NoResponse(
                    Failure.UNTRUSTED,
                    message + ": the server's certificate is not trusted, and nothing was sent; check "
                            + config.trustOption());
        }
        if (isCausedBy(SSLHandshakeException.class, cause)) {
            config.handshakeFailed();
            return new HttpResult.NoResponse(
                    Failure.NOT_CONNECTED,
                    message + ": the server rejected the TLS handshake before reading the request; check "
                            + config.keyOption());
        }
        if (exchange.isTooLong() && !exchange.isAnsweredEarly()) {
            return new HttpResult.NoResponse(Failure.TOO_LONG, message);
        }
        boolean late = cause instanceof TimeoutException || cause instanceof CancellationException;
        if (!late && !(cause instanceof ConnectException)) {
            config.connectionCut();
        }
        if (exchange.isAnsweredEarly()) {
            message = "the server reported success, but didn't read the whole request (" + message + ")";
        }
        return exchange.wasSent()
                ? new HttpResult.NoResponse(late ? Failure.TOO_LATE : Failure.CUT, message)
                : new HttpResult.NoResponse(Failure.NOT_CONNECTED, message + "; nothing was sent");
    }

    /** Describes a failure, without the messages that quote what the server has sent. */
    private static String describe(Throwable failure) {
        if (failure instanceof CancellationException) {
            return "given up";
        }
        if (failure instanceof HttpException || failure instanceof MalformedChunkCodingException) {
            return "ProtocolException: the response is not HTTP/1.1; check the address and its port";
        }
        return failure.getClass().getSimpleName() + (failure.getMessage() == null ? "" : ": " + failure.getMessage());
    }

    static boolean isCausedBy(Class<? extends Exception> type, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }

    private static void giveUp(Exchange exchange) {
        exchange.ended().cancel(false);
    }

    /** Whether {@link #close} was called. */
    public boolean isClosed() {
        return closed;
    }

    /** Cancels the requests in flight, and ends the connections and threads. */
    @Override
    public void close() {
        closed = true;
        inFlight.forEach(HttpSender::giveUp);
        threads.shutdownNow();
        pool.close();
    }
}
