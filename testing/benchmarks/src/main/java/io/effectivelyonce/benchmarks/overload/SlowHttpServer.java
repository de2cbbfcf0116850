package io.effectivelyonce.benchmarks.overload;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Stands in for an HTTP service or a search server, and finishes work after its client has left. Its times are a thirtieth of the real ones. */
final class SlowHttpServer implements SlowServer {
    private static final int SHORTENED = 30;

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final double capacity;
    private final Function<String, Map<String, String>> options;
    private long nanosPerRecord;
    private long busyUntil = System.nanoTime();

    private SlowHttpServer(double realRate, Function<String, Map<String, String>> options) throws IOException {
        this.capacity = realRate * SHORTENED;
        this.nanosPerRecord = (long) (1e9 / capacity);
        this.options = options;
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    /** A service that takes 0.4 requests a second. */
    static SlowServer service() throws IOException {
        return new SlowHttpServer(
                0.4,
                url -> Map.of(
                        "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                        "http.api.url", url + "/mails",
                        "idempotency.key.header", "Idempotency-Key",
                        "event.id.from", "header.id",
                        "http.request.timeout.ms", Integer.toString(30_000 / SHORTENED)));
    }

    /** A search server that takes 30 documents a second, so that even one full bulk request times out. */
    static SlowServer search() throws IOException {
        return new SlowHttpServer(
                30,
                url -> Map.of(
                        "connector.class",
                        "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector",
                        "connection.url",
                        url,
                        "version.from",
                        "value.n",
                        "read.timeout.ms",
                        Integer.toString(60_000 / SHORTENED)));
    }

    @Override
    public Map<String, String> sinkOptions() {
        return options.apply("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] response =
                    response(exchange.getRequestURI().getPath(), request).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String response(String path, String request) throws InterruptedException {
        if (path.equals("/_bulk")) {
            int documents = (int) request.lines().count() / 2;
            TimeUnit.NANOSECONDS.sleep(enqueue(documents));
            return "{\"errors\":false,\"items\":["
                    + String.join(",", Collections.nCopies(documents, "{\"index\":{\"status\":201}}")) + "]}";
        }
        if (path.equals("/mails")) {
            TimeUnit.NANOSECONDS.sleep(enqueue(1));
        }
        return path.equals("/") ? "{\"version\":{\"number\":\"9.0.0\"}}" : "{}";
    }

    /** Returns the nanoseconds until these records are finished. */
    private synchronized long enqueue(int records) {
        long now = System.nanoTime();
        busyUntil = now + Math.max(0, busyUntil - now) + records * nanosPerRecord;
        return busyUntil - now;
    }

    @Override
    public double capacity() {
        return capacity;
    }

    @Override
    public synchronized void becomeFast() {
        nanosPerRecord = 0;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
