package io.effectivelyonce.endtoend.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The service of the HTTP samples in {@link UpgradedSamplesIT}. It can reject an order, or not respond to one. */
final class SampleService implements AutoCloseable {
    private static final Pattern ORDER = Pattern.compile("(?<=order-)\\d+");
    private static final int NONE = 0;

    record Request(String sink, int order, String key, String body) {}

    private final HttpServer server;
    private final List<Request> accepted = new CopyOnWriteArrayList<>();
    private final Set<Request> unanswered = ConcurrentHashMap.newKeySet();
    private volatile int rejectedOrder = NONE;
    private volatile int unansweredOrder = NONE;

    SampleService() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String urlFor(String sink) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + sink;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            Request request = new Request(
                    exchange.getRequestURI().getPath().substring(1),
                    Integer.parseInt(ORDER.matcher(body)
                            .results()
                            .map(MatchResult::group)
                            .findFirst()
                            .orElseThrow()),
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                    body);
            if (request.order() == unansweredOrder) {
                unanswered.add(request);
            } else if (request.order() == rejectedOrder) {
                exchange.sendResponseHeaders(422, -1);
            } else {
                accepted.add(request);
                exchange.sendResponseHeaders(200, -1);
            }
        }
    }

    void fail(int rejected, int withoutResponse) {
        rejectedOrder = rejected;
        unansweredOrder = withoutResponse;
    }

    void respondAgain() {
        unansweredOrder = NONE;
    }

    void acceptAgain() {
        rejectedOrder = NONE;
    }

    List<Request> accepted() {
        return accepted;
    }

    Set<Request> unanswered() {
        return unanswered;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
