package io.effectivelyonce.httpcommon;

import io.effectivelyonce.httpcommon.MessageHeads.RequestHead;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.impl.BasicEntityDetails;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.nio.AsyncClientEndpoint;
import org.apache.hc.core5.http.nio.AsyncClientExchangeHandler;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http.nio.RequestChannel;
import org.apache.hc.core5.http.nio.ssl.TlsUpgradeCapable;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/**
 * One request and its response. The request is never started after the exchange has ended, so {@link #wasSent} is final
 * from then on.
 *
 * <p>The pool calls {@link #connected}. The callbacks of the library's I/O thread then advance the request and the
 * response independently, because a server may respond before it has read the request:
 *
 * <pre>
 * request   NOT_BEGUN --beginRequest---> WRITING --finishRequest---> WRITTEN
 * response  AWAITED   --beginResponse--> READING --finishResponse--> READ
 * </pre>
 *
 * <p>Only those four methods change a state. The exchange {@linkplain #ended ends} when the response is read, but a
 * success also waits until the request is written. Any thread may end it earlier with a failure, as a timeout does. The
 * thread that ends it reads the result and calls {@link #release}.
 *
 * <p>Through a proxy's tunnel the library runs this handler twice on one connection. The first run sends only CONNECT.
 * Its response starts TLS and calls {@link #connected} again, and the second run sends the request.
 */
final class Exchange implements AsyncClientExchangeHandler {
    /** The CONNECT that opens a tunnel isn't part of the request. */
    private enum RequestState {
        NOT_BEGUN,
        WRITING,
        /** The connection has taken the last byte. */
        WRITTEN
    }

    private enum ResponseState {
        AWAITED,
        /** The status and the headers have arrived. */
        READING,
        READ
    }

    private final HttpRequest request;
    private final Route route;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final BodyWriter requestBody = new BodyWriter();
    private final ResponseBody responseBody;

    // Another thread may read the volatile fields when it ends the exchange.
    private volatile AsyncClientEndpoint connection;

    /** The response's status and headers; null until they have arrived. */
    private volatile HttpResponse head;

    /** It leaves {@code NOT_BEGUN} under this object's lock, which {@link #wasSent} takes too. */
    private volatile RequestState requestState = RequestState.NOT_BEGUN;

    /** Whether the headers allow another request on the connection. */
    private volatile boolean keepsConnection;

    private volatile boolean tooLong;

    // Only the I/O thread uses the next two fields.
    private RequestHead requestHead;
    private ResponseState responseState = ResponseState.AWAITED;

    Exchange(HttpRequest request, Route route, long maxBytes) {
        this.request = request;
        this.route = route;
        this.responseBody = new ResponseBody(maxBytes);
    }

    /** Returns whether the request may be written, which is false if the exchange has ended meanwhile. */
    private synchronized boolean beginRequest() {
        require(requestState == RequestState.NOT_BEGUN, "begin its request");
        if (ended.isDone()) {
            return false;
        }
        requestState = RequestState.WRITING;
        return true;
    }

    private void finishRequest() {
        require(requestState != RequestState.NOT_BEGUN, "finish its request");
        requestState = RequestState.WRITTEN;
        endIfComplete();
    }

    private void beginResponse(HttpResponse response) {
        require(responseState == ResponseState.AWAITED, "begin its response");
        responseState = ResponseState.READING;
        head = response;
    }

    /** This can happen twice, because the body of a proxy's status 407 isn't waited for. */
    private void finishResponse() {
        require(responseState != ResponseState.AWAITED, "finish its response");
        responseState = ResponseState.READ;
        endIfComplete();
    }

    private void endIfComplete() {
        if (responseState == ResponseState.READ && !isAnsweredEarly()) {
            ended.complete(null);
        }
    }

    private void require(boolean isPossible, String transition) {
        if (!isPossible) {
            throw new IllegalStateException(
                    "an exchange can't " + transition + " in the states " + requestState + " and " + responseState);
        }
    }

    /**
     * Completes with the last byte of the response, or of the request if a success precedes that, or with the failure.
     */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Whether any of the request may have been written. */
    synchronized boolean wasSent() {
        return requestState != RequestState.NOT_BEGUN;
    }

    /** Whether the response was aborted because its body exceeds the limit. */
    boolean isTooLong() {
        return tooLong;
    }

    /** Whether the server has reported success for a request that it doesn't have completely. */
    boolean isAnsweredEarly() {
        return head != null && head.getCode() < HttpStatus.SC_REDIRECTION && requestState != RequestState.WRITTEN;
    }

    /**
     * What was received of the response; empty before its status, and while it is {@linkplain #isAnsweredEarly early}.
     *
     * @param statusIsEnough whether a response counts even if its body is incomplete
     */
    Optional<HttpResult.Response> response(boolean statusIsEnough) {
        boolean isComplete = !ended.isCompletedExceptionally();
        if (head == null || isAnsweredEarly() || !(isComplete || statusIsEnough)) {
            return Optional.empty();
        }
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Header header : head.getHeaders()) {
            headers.computeIfAbsent(header.getName(), name -> new ArrayList<>()).add(header.getValue());
        }
        return Optional.of(new HttpResult.Response(
                head.getCode(), HttpHeaders.of(headers, (name, value) -> true), responseBody.bytes(), isComplete));
    }

    /** A callback that continues with a step, or ends this exchange. */
    <T> FutureCallback<T> then(Consumer<T> step) {
        return new FutureCallback<>() {
            @Override
            public void completed(T result) {
                step.accept(result);
            }

            @Override
            public void failed(Exception cause) {
                Exchange.this.failed(cause);
            }

            @Override
            public void cancelled() {
                cancel();
            }
        };
    }

    void connected(AsyncClientEndpoint endpoint) {
        connection = endpoint;
        if (ended.isDone()) {
            endpoint.releaseAndDiscard();
        } else {
            endpoint.execute(this, HttpCoreContext.create());
        }
    }

    /** Frees the response's body, and returns the connection to the pool or closes it. */
    void release(boolean reusable) {
        responseBody.close();
        if (reusable && keepsConnection && requestState == RequestState.WRITTEN && connection.isConnected()) {
            connection.releaseAndReuse();
        } else if (connection != null) {
            connection.releaseAndDiscard();
        }
    }

    @Override
    public void produceRequest(RequestChannel channel, HttpContext context) throws HttpException, IOException {
        boolean needsTunnel = route.isTunnel() && HttpCoreContext.cast(context).getSSLSession() == null;
        if (needsTunnel) {
            channel.sendRequest(route.connect(request), /* entityDetails= */ null, context);
        } else if (beginRequest()) {
            request.bodyPublisher().ifPresent(requestBody::begin);
            long length = requestBody.remaining();
            requestHead = route.head(request);
            channel.sendRequest(requestHead, length == 0 ? null : new BasicEntityDetails(length, null), context);
            if (length == 0) {
                finishRequest(); // the library calls produce only for a request with a body
            }
        }
    }

    @Override
    public int available() {
        return requestState == RequestState.WRITTEN ? 0 : 1;
    }

    @Override
    public void produce(DataStreamChannel channel) throws IOException {
        if (requestBody.writeTo(channel) && requestHead.isFlushed()) {
            channel.endStream();
            finishRequest();
        }
    }

    @Override
    public void consumeResponse(HttpResponse response, EntityDetails body, HttpContext context) throws IOException {
        // Before the request is sent, a response is the proxy's answer to CONNECT. Of those, status 407 becomes the
        // result without its body, 200 opens the tunnel, and any other is a failure.
        if (wasSent() || response.getCode() == HttpStatus.SC_PROXY_AUTHENTICATION_REQUIRED) {
            beginResponse(response);
            keepsConnection =
                    wasSent() && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(requestHead, response, context);
            if (body == null || !wasSent()) {
                finishResponse();
            } else if (BodyLength.of(response).isEmpty()) {
                throw new IOException("the response has no valid Content-Length, or oversized headers");
            }
        } else if (response.getCode() == HttpStatus.SC_OK) {
            ((TlsUpgradeCapable) connection).tlsUpgrade(route.server(), then(session -> connected(connection)));
        } else {
            throw new IOException("the proxy refuses the connection with status " + response.getCode());
        }
    }

    @Override
    public void consume(ByteBuffer data) throws IOException {
        if (!responseBody.add(data)) {
            tooLong = true;
            throw new IOException("the response is longer than " + responseBody.length() + " bytes");
        }
    }

    @Override
    public void updateCapacity(CapacityChannel channel) throws IOException {
        channel.update(Integer.MAX_VALUE);
    }

    @Override
    public void streamEnd(List<? extends Header> trailers) {
        finishResponse();
    }

    @Override
    public void failed(Exception cause) {
        ended.completeExceptionally(cause);
    }

    @Override
    public void cancel() {
        failed(new ConnectionClosedException());
    }

    @Override
    public void consumeInformation(HttpResponse response, HttpContext context) {}

    @Override
    public void releaseResources() {}
}
