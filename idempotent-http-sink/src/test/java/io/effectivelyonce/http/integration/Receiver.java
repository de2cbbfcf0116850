package io.effectivelyonce.http.integration;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A simulated mail provider: a real HTTP server that processes requests, remembers idempotency keys, responds with 409
 * while a request with the same key is in progress, and can respond to requests as a test specifies.
 */
public final class Receiver implements AutoCloseable {
    private static final String KEY = "Idempotency-Key";
    private static final int BYTES_BEFORE_STALL = 6;
    private static final Reply IN_PROGRESS = Reply.refused(409).saying("in progress");

    /** A request that has arrived. */
    public record Arrival(
            String method, String path, String key, String body, Map<String, List<String>> headers, long nanos) {}

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Arrival> arrivals = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private final Map<String, Reply> answeredByKey = new HashMap<>();
    private final Set<String> underWay = new HashSet<>();
    private volatile Function<Arrival, Reply> habit = arrival -> Reply.ok();
    private volatile String allowed = "";
    private volatile UnaryOperator<Reply> questions = usual -> usual;
    private volatile Map<String, List<String>> lookUpHeaders = Map.of();
    private int inParallel;
    private int maxInParallel;

    private Receiver(int port) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public static Receiver start() {
        return new Receiver(0);
    }

    /** Starts a receiver on a port that was reserved for it. */
    public static Receiver startAt(int port) {
        return new Receiver(port);
    }

    public Receiver treating(Function<Arrival, Reply> wanted) {
        habit = wanted;
        return this;
    }

    /** It says which methods it takes; without this it finds nothing at any address when it is asked by OPTIONS. */
    public Receiver allowing(String methods) {
        allowed = methods;
        return this;
    }

    /** Changes its responses to GET and OPTIONS. */
    Receiver answeringQuestions(UnaryOperator<Reply> change) {
        questions = change;
        return this;
    }

    public synchronized void forgetKeys() {
        answeredByKey.clear();
    }

    int port() {
        return server.getAddress().getPort();
    }

    public String url() {
        return "http://127.0.0.1:" + port() + "/mails";
    }

    private void handle(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("GET")) {
            lookUpHeaders = Map.copyOf(exchange.getRequestHeaders());
            answer(
                    exchange,
                    questions.apply(
                            knows(exchange.getRequestURI().getQuery())
                                    ? Reply.ok().saying("found")
                                    : Reply.refused(404)));
            return;
        }
        if (exchange.getRequestMethod().equals("OPTIONS")) {
            answer(
                    exchange,
                    questions.apply(Reply.refused(allowed.isEmpty() ? 404 : 200).with("Allow", allowed)));
            return;
        }
        String key = String.valueOf(exchange.getRequestHeaders().getFirst(KEY));
        Arrival arrival = new Arrival(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                key,
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                Map.copyOf(exchange.getRequestHeaders()),
                System.nanoTime());
        Reply reply = begin(arrival);
        try {
            TimeUnit.NANOSECONDS.sleep(reply.after().toNanos());
            reply.held().await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        end(arrival, reply);
        answer(exchange, reply);
    }

    /** Whether it has processed the request in the query, as in {@code text=Hello}. */
    private synchronized boolean knows(String query) {
        return done.contains(query.substring(query.indexOf('=') + 1));
    }

    private synchronized Reply begin(Arrival arrival) {
        arrivals.add(arrival);
        inParallel++;
        maxInParallel = Math.max(maxInParallel, inParallel);
        if (arrival.key().equals("null")) {
            return habit.apply(arrival);
        }
        if (answeredByKey.containsKey(arrival.key())) {
            return answeredByKey.get(arrival.key()).again();
        }
        return underWay.add(arrival.key()) ? habit.apply(arrival) : IN_PROGRESS;
    }

    private synchronized void end(Arrival arrival, Reply reply) {
        inParallel--;
        if (!reply.works()) {
            if (!reply.equals(IN_PROGRESS)) {
                underWay.remove(arrival.key());
            }
            return;
        }
        underWay.remove(arrival.key());
        done.add(arrival.body());
        answeredByKey.put(arrival.key(), reply.status() == 0 || reply.stalls() ? Reply.ok() : reply);
    }

    private static void answer(HttpExchange exchange, Reply reply) throws IOException {
        if (reply.status() == 0) {
            exchange.close();
            return;
        }
        reply.headers().forEach(exchange.getResponseHeaders()::set);
        byte[] body = (reply.stalls() && reply.text().isEmpty() ? "half of this" : reply.text())
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
        if (reply.stalls()) {
            OutputStream stream = exchange.getResponseBody();
            stream.write(body, 0, Math.min(BYTES_BEFORE_STALL, body.length - 1));
            stream.flush(); // and nothing more: the exchange stays open
            return;
        }
        try (exchange) {
            exchange.getResponseBody().write(body);
        } catch (IOException e) {
            // the sink has read enough
        }
    }

    /** The bodies of the processed requests, in order; one that was processed twice is in the list twice. */
    public synchronized List<String> done() {
        return List.copyOf(done);
    }

    public synchronized List<Arrival> arrivals() {
        return List.copyOf(arrivals);
    }

    /** A header of the last GET request; empty if it had none. */
    String lookUpHeader(String name) {
        return String.join(",", lookUpHeaders.getOrDefault(name, List.of()));
    }

    synchronized boolean isIdle() {
        return inParallel == 0;
    }

    /** The maximum number of requests that were in progress at once. */
    public synchronized int maxInParallel() {
        return maxInParallel;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
