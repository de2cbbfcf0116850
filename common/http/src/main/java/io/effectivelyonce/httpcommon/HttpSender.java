package io.effectivelyonce.httpcommon;

import io.effectivelyonce.httpcommon.HttpResult.Failure;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLHandshakeException;

/** Sends requests over HTTP/1.1, any number at a time. Every request ends with a result, even without a response. */
public final class HttpSender implements AutoCloseable {
    /** How long a connection may be idle before Java's client no longer reuses it. Before Java 20 the default is twenty minutes. */
    private static final String KEEP_ALIVE_SECONDS = "jdk.httpclient.keepalive.timeout";

    private static final String MAX_IDLE_SECONDS = "30";

    /**
     * A few threads are enough, because they never wait for a server. Java's own pool may create a thread for each response that arrives at
     * the same time.
     */
    private static final int THREADS = 8;

    private static final int IDLE_THREAD_SECONDS = 10;

    private final HttpClientConfig config;
    private final Duration connectTimeout;
    private final Duration timeout;
    private final Map<Object, CompletableFuture<HttpResult>> inFlight = new ConcurrentHashMap<>();
    private final Executor threads = newThreads();
    private volatile Client client;
    private volatile boolean closed;

    private record Client(HttpClient http, TlsContext tls) {}

    /**
     * @param connectTimeout how long opening a connection may take
     * @param timeout how long a request may take from its start to the last byte of the response
     */
    public HttpSender(HttpClientConfig config, Duration connectTimeout, Duration timeout) {
        this.config = config;
        this.connectTimeout = connectTimeout;
        this.timeout = timeout;
        if (System.getProperty(KEEP_ALIVE_SECONDS) == null) {
            System.setProperty(KEEP_ALIVE_SECONDS, MAX_IDLE_SECONDS);
        }
        this.client = newClient();
    }

    /**
     * Threads that end when they are idle. They can't be stopped with the sender, because a client may need them until its last connection
     * is closed.
     */
    private static Executor newThreads() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREADS, THREADS, IDLE_THREAD_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "http-sender");
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    private Client newClient() {
        TlsContext tls = config.tls();
        HttpClient http = config.newClient(tls)
                .executor(threads)
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout)
                .build();
        return new Client(http, tls);
    }

    /**
     * After a request without a response the existing connections aren't used again. If a firewall has dropped the state of one, it has
     * dropped that of the others too, and each would cost another timeout.
     */
    private synchronized void replaceClient(Client used) {
        if (client.equals(used) && !closed) {
            client = newClient();
        }
    }

    /** Returns a new client if certificates or keys have changed; requests in flight stay on the client that sent them. */
    private Client currentClient() {
        Client last = client;
        if (!config.tls().equals(last.tls())) {
            replaceClient(last);
        }
        return client;
    }

    /** A request with the headers of every request, to be completed and sent. */
    public HttpRequest.Builder newRequest(URI uri) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(timeout);
        config.addHeaders(request);
        return request;
    }

    /**
     * Sends a request and waits for the response.
     *
     * @param maxResponseBytes a longer answer is not read into memory, and the request counts as {@link Failure#CUT}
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

    /**
     * Sends a request without waiting.
     *
     * @param maxResponseBytes a longer answer is not read into memory, and the request counts as {@link Failure#CUT}
     * @return completes with a result, never with an exception. It completes on a thread that other requests need, so dependent stages must
     *     not block. Cancelling it aborts the request.
     */
    public CompletableFuture<HttpResult> sendAsync(HttpRequest request, long maxResponseBytes) {
        return send(request, head -> new LimitedBodySubscriber(maxResponseBytes), UnaryOperator.identity());
    }

    /**
     * Sends a request without waiting, if it matters whether the server has processed it. Once the status is received the result is a
     * response, even if the body is longer than the limit, breaks off or stalls. If nothing of a request with a body was written, the
     * result is {@link Failure#NOT_CONNECTED}, even after a timeout.
     *
     * @param bodyBytes the maximum number of bytes to read of the response's body
     * @return as {@link #sendAsync}
     */
    public CompletableFuture<HttpResult> sendForStatus(HttpRequest request, int bodyBytes) {
        PartialResponse partial = new PartialResponse(bodyBytes);
        Optional<BodyPublisher> given = request.bodyPublisher();
        if (given.isEmpty()) { // a GET, which may arrive twice
            return send(request, partial, partial::orElse);
        }
        ObservedBody body = new ObservedBody(given.get());
        return send(
                body.in(request),
                partial,
                result -> partial.orElse(
                        result instanceof HttpResult.NoResponse none && body.giveUp() ? unsent(none) : result));
    }

    private static HttpResult unsent(HttpResult.NoResponse none) {
        return none.failure() == Failure.UNTRUSTED
                ? none
                : new HttpResult.NoResponse(Failure.NOT_CONNECTED, none.message() + "; nothing was sent");
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callbacks can't fail
    private CompletableFuture<HttpResult> send(
            HttpRequest request, BodyHandler<byte[]> body, UnaryOperator<HttpResult> completion) {
        Client used = currentClient();
        CompletableFuture<HttpResponse<byte[]>> exchange = used.http().sendAsync(request, body);
        CompletableFuture<HttpResult> ended = new CompletableFuture<>();
        Object key = new Object();
        inFlight.put(key, ended);
        ended.whenComplete((any, never) -> inFlight.remove(key));
        CompletableFuture<HttpResult> result = ended.thenApply(each -> {
            if (each instanceof HttpResult.NoResponse none && none.failure() == Failure.TOO_LATE) {
                replaceClient(used);
            }
            return completion.apply(each);
        });
        result.whenComplete((any, cancelled) -> exchange.cancel(true));
        exchange.whenComplete((response, cause) -> ended.complete(result(response, cause)));
        // on some JDKs the request's own timeout covers only the headers; this one also covers the body
        ended.completeOnTimeout(
                new HttpResult.NoResponse(Failure.TOO_LATE, "no response within " + timeout.toMillis() + " ms"),
                timeout.toMillis(),
                TimeUnit.MILLISECONDS);
        if (closed) {
            giveUp(ended);
        }
        return result;
    }

    private HttpResult result(HttpResponse<byte[]> response, Throwable failure) {
        if (failure == null) {
            config.answered(response.statusCode());
            return new HttpResult.Response(response.statusCode(), response.headers(), response.body(), true);
        }
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        String message = describe(cause);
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
                    message + ": the server refused the TLS handshake and has read no request; check "
                            + config.keyOption());
        }
        Failure kind = failure(cause);
        if (kind == Failure.CUT) {
            config.connectionCut();
        }
        return new HttpResult.NoResponse(kind, message);
    }

    /** Describes a failure. Leaves out the message of a {@link ProtocolException}, because it quotes what the server has sent. */
    private static String describe(Throwable failure) {
        String name = failure.getClass().getSimpleName();
        if (failure.getMessage() == null) {
            return name;
        }
        return name + ": "
                + (failure instanceof ProtocolException
                        ? "the response is not HTTP/1.1; check the address and its port"
                        : failure.getMessage());
    }

    private static Failure failure(Throwable cause) {
        if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
            return Failure.NOT_CONNECTED;
        }
        return cause instanceof HttpTimeoutException ? Failure.TOO_LATE : Failure.CUT;
    }

    static boolean isCausedBy(Class<? extends Exception> type, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }

    private static void giveUp(CompletableFuture<HttpResult> request) {
        request.complete(new HttpResult.NoResponse(Failure.TOO_LATE, "given up"));
    }

    /** Whether {@link #close} was called. */
    public boolean isClosed() {
        return closed;
    }

    /** Cancels the requests in flight; whether the server has processed them is unknown. */
    @Override
    public void close() {
        closed = true;
        inFlight.values().forEach(HttpSender::giveUp);
    }
}
