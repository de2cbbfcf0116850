package io.effectivelyonce.endtoend.support;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An HTTP service that accepts everything and remembers the requests with their idempotency keys. */
public final class KeyedRequests implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, List<String>> keys = new HashMap<>();

    public KeyedRequests() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::accept);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The idempotency key of each request, by the request's body. */
    public synchronized Map<String, List<String>> keys() {
        Map<String, List<String>> copy = new HashMap<>();
        keys.forEach((body, each) -> copy.put(body, new ArrayList<>(each)));
        return copy;
    }

    private void accept(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (!body.isEmpty()) {
                String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
                synchronized (this) {
                    keys.computeIfAbsent(body, first -> new ArrayList<>()).add(key);
                }
            }
            exchange.sendResponseHeaders(200, -1);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
