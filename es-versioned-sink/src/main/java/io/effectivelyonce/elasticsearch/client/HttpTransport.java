package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.ConfigRefresher;
import io.effectivelyonce.httpcommon.HttpResult;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import io.effectivelyonce.httpcommon.HttpSender;
import io.effectivelyonce.httpcommon.RequestBody;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the nodes in round-robin order. Uses plain media types and no client library, because the vendors'
 * types and clients work only with some versions of the servers. Thread-safe.
 */
public final class HttpTransport implements ClusterClient {
    private static final Logger LOG = LoggerFactory.getLogger(HttpTransport.class);

    /**
     * Much larger than a normal response; a larger one isn't read into memory. So the CLI can't compare a document that
     * is larger than this.
     */
    private static final long MAX_RESPONSE_BYTES = 16L * 1024 * 1024;

    /** The statuses of a node that has lost its cluster, and of a proxy that has lost its node. */
    private static final Set<Integer> NODE_UNAVAILABLE = Set.of(502, 503, 504);

    /** The path of the request for the next page of a scroll. */
    private static final String NEXT_PAGE = "/_search/scroll";

    private final NodeSelector nodes;
    private final ConnectionConfig connection;
    private final HttpSender sender;
    private final long minTimeoutNanos;

    /**
     * @param connect how long establishing a connection may take
     * @param timeout how long a request may take from its start to the last byte of the response
     */
    public HttpTransport(List<URI> nodes, ConnectionConfig connection, Duration connect, Duration timeout) {
        this(new NodeSelector(nodes, System::nanoTime), connection, connect, timeout);
    }

    HttpTransport(NodeSelector nodes, ConnectionConfig connection, Duration connect, Duration timeout) {
        this.nodes = nodes;
        this.minTimeoutNanos = Math.min(connect.toNanos(), timeout.toNanos());
        this.connection = connection;
        this.sender = new HttpSender(connection.http(), connect, timeout);
    }

    /** Sends a bulk request to the first node that accepts a connection. */
    public NodeResponse post(String pathAndQuery, RequestBody ndjson) throws InterruptedException {
        return send(nodes.inOrder(), HttpTransport::isNotConnected, pathAndQuery, posting(ndjson), atMost(ndjson));
    }

    /** Sends a bulk request to this node only. */
    public NodeResponse postTo(URI node, String pathAndQuery, RequestBody ndjson) throws InterruptedException {
        return send(List.of(node), failed -> false, pathAndQuery, posting(ndjson), atMost(ndjson));
    }

    /** The method, headers and body of a request; the body also as bytes, for the signature. */
    private record Content(List<byte[]> body, Consumer<HttpRequest.Builder> setter) {}

    private static Content posting(RequestBody ndjson) {
        return new Content(ndjson.parts(), request -> {
            request.setHeader("Content-Type", "application/x-ndjson").POST(ndjson.publisher());
            ndjson.encoding().ifPresent(encoding -> request.setHeader("Content-Encoding", encoding));
        });
    }

    /** A response may quote all documents of the request, with every character escaped. */
    private static long atMost(RequestBody sent) {
        return MAX_RESPONSE_BYTES + 8L * sent.plainLength();
    }

    /** Sends a GET request to the first node that is available. */
    public NodeResponse get(String pathAndQuery) throws InterruptedException {
        return ask("GET", pathAndQuery, "");
    }

    @Override
    public NodeResponse ask(String method, String pathAndQuery, String json) throws InterruptedException {
        Content content = new Content(List.of(json.getBytes(StandardCharsets.UTF_8)), request -> {
            request.method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json));
            if (!json.isEmpty()) {
                request.setHeader("Content-Type", "application/json");
            }
        });
        if (method.equals("POST") && pathAndQuery.equals(NEXT_PAGE)) {
            // A node that got the request may have moved the scroll on, and asking again would then skip a page.
            return send(nodes.inOrder(), HttpTransport::isNotConnected, pathAndQuery, content, MAX_RESPONSE_BYTES);
        }
        // A gateway's error may follow the work, so only a GET request is repeated after such an error.
        Predicate<NodeResponse> tryNextAfter =
                failed -> method.equals("GET") || failed instanceof NodeResponse.NoResponse;
        return send(nodes.inOrder(), tryNextAfter, pathAndQuery, content, MAX_RESPONSE_BYTES);
    }

    private NodeResponse send(
            List<URI> inOrder, Predicate<NodeResponse> tryNextAfter, String pathAndQuery, Content content, long atMost)
            throws InterruptedException {
        NodeResponse response = null;
        for (URI node : inOrder) {
            long start = System.nanoTime();
            response = exchange(node, pathAndQuery, content, atMost);
            if (isOfWorkingNode(response)) {
                nodes.reachable(node);
                return response;
            }
            // The time decides, because a node that hangs in the TLS handshake fails like one that rejects connections.
            // Half of the timeout suffices, so that a timer which rounds down is recognised too.
            if (System.nanoTime() - start < minTimeoutNanos / 2) {
                nodes.unreachable(node);
            } else if (response instanceof NodeResponse.Response) {
                nodes.failedSlowly(node);
            } else {
                nodes.timedOut(node);
            }
            if (sender.isClosed() || !tryNextAfter.test(response)) {
                return response;
            }
        }
        return response;
    }

    private static boolean isOfWorkingNode(NodeResponse response) {
        return response instanceof NodeResponse.Response answered
                ? !NODE_UNAVAILABLE.contains(answered.status())
                : ((NodeResponse.NoResponse) response).failure() == Failure.TOO_LONG;
    }

    private static boolean isNotConnected(NodeResponse response) {
        return response instanceof NodeResponse.NoResponse none && none.failure() == Failure.NOT_CONNECTED;
    }

    private NodeResponse exchange(URI node, String pathAndQuery, Content content, long atMost)
            throws InterruptedException {
        HttpRequest.Builder request = sender.newRequest(URI.create(node + pathAndQuery));
        content.setter().accept(request);
        try {
            connection.sign(request, content.body());
        } catch (IOException e) {
            connection.signatureRefused();
            return new NodeResponse.NoResponse(node, Failure.NOT_CONNECTED, e.getMessage());
        }
        HttpRequest signed = request.build();
        long start = System.nanoTime();
        HttpResult result = sender.send(signed, atMost);
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "{} {}{} ended in {} ms: {}",
                    signed.method(),
                    node,
                    URI.create(pathAndQuery).getRawPath(),
                    Duration.ofNanos(System.nanoTime() - start).toMillis(),
                    result.summary());
        }
        if (result instanceof HttpResult.Response response) {
            int status = isThrottledByAmazon(response) ? 429 : response.status();
            if (status == 401 || status == 403) {
                connection.signatureRefused();
            }
            return new NodeResponse.Response(node, status, response.body());
        }
        HttpResult.NoResponse none = (HttpResult.NoResponse) result;
        return new NodeResponse.NoResponse(node, none.failure(), node + ": " + none.message());
    }

    /**
     * Amazon OpenSearch Service throttles requests of any kind with status 403 and these words. Callers get status 429
     * instead, so that none of them concludes that a privilege is missing.
     */
    private static boolean isThrottledByAmazon(HttpResult.Response response) {
        return response.status() == 403
                && new String(response.body(), StandardCharsets.UTF_8).contains("Request throttled");
    }

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    public BooleanSupplier staleCredentialsCheck() {
        return connection.staleCredentialsCheck();
    }

    /** Aborts the requests in flight; their outcome is unknown. */
    public void close() {
        sender.close();
        connection.close();
    }
}
