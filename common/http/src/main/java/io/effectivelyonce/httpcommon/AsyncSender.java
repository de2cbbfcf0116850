package io.effectivelyonce.httpcommon;

import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends HTTP requests without waiting for them. {@link HttpSender} does so over the network, and a simulation without
 * one.
 */
public interface AsyncSender extends AutoCloseable {
    /** A request with the headers of every request, to be completed and sent. */
    HttpRequest.Builder newRequest(URI uri);

    /**
     * Sends a request without waiting.
     *
     * @param maxResponseBytes a longer answer is not read into memory, and the request counts as
     *     {@link HttpResult.Failure#TOO_LONG}
     * @return completes with a result, never with an exception. It completes on a thread that other requests need, so
     *     dependent stages must not block. Cancelling it aborts the request.
     */
    CompletableFuture<HttpResult> sendAsync(HttpRequest request, long maxResponseBytes);

    /**
     * Sends a request without waiting, if it matters whether the server has processed it. Once the status is received
     * the result is a response, even if the body is longer than the limit, breaks off or stalls. A success counts only
     * when the whole request is written.
     *
     * @param bodyBytes the maximum number of bytes to read of the response's body
     * @return as {@link #sendAsync}
     */
    CompletableFuture<HttpResult> sendForStatus(HttpRequest request, int bodyBytes);

    /** Closes the connections that have been idle for some time, so that the next request uses none of them. */
    void closeIdle(Duration longerThan);

    /** Cancels the requests in flight. */
    @Override
    void close();
}
