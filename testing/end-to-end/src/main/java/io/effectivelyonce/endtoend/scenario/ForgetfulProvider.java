package io.effectivelyonce.endtoend.scenario;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A provider of e-mails or payments whose key window ends when a scenario says so. A GET shows whether the work for an
 * order is done.
 */
final class ForgetfulProvider implements AutoCloseable {
    static final Duration SLOW_WORK = Duration.ofSeconds(1);
    private static final Pattern ORDER = Pattern.compile("order-\\d+");

    private record Work(String order, long endNanos) {
        boolean isDone() {
            return System.nanoTime() - endNanos >= 0;
        }
    }

    private final HttpServer server;
    private final List<Work> accepted = new ArrayList<>();
    private final Map<String, Work> byKey = new HashMap<>();
    private final Set<String> slow = new HashSet<>();
    private Optional<String> refusedText = Optional.empty();
    private int refusals;

    ForgetfulProvider() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/work";
    }

    synchronized void forgetKeys() {
        byKey.clear();
    }

    /** Answers 422 to every request that contains the text; to none if it is empty. */
    synchronized void refuse(Optional<String> text) {
        refusedText = text;
    }

    synchronized int refusals() {
        return refusals;
    }

    /** The first request for this order gets a gateway's 504 while its work goes on. */
    synchronized void finishLate(String order) {
        slow.add(order);
    }

    /** The order of each piece of work, finished or not. */
    synchronized List<String> effects() {
        return accepted.stream().map(Work::order).toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            int status = switch (exchange.getRequestMethod()) {
                case "POST" -> post(exchange.getRequestHeaders().getFirst("Idempotency-Key"), body);
                case "GET" -> isDone(orderIn(exchange.getRequestURI().toString())) ? 200 : 404;
                default -> 405;
            };
            byte[] answer = ("{\"id\": \"" + orderIn(body) + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private synchronized int post(String key, String body) {
        if (refusedText.filter(body::contains).isPresent()) {
            refusals++;
            return 422;
        }
        if (key != null && byKey.containsKey(key)) {
            return byKey.get(key).isDone() ? 200 : 409;
        }
        boolean late = slow.remove(orderIn(body));
        Work work = new Work(orderIn(body), System.nanoTime() + (late ? SLOW_WORK.toNanos() : 0));
        accepted.add(work);
        byKey.put(key, work);
        return late ? 504 : 200;
    }

    private synchronized boolean isDone(String order) {
        return accepted.stream().anyMatch(work -> work.order().equals(order) && work.isDone());
    }

    private static String orderIn(String text) {
        Matcher order = ORDER.matcher(text);
        return order.find() ? order.group() : "";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
