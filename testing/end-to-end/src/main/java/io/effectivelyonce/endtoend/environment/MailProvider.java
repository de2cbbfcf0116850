package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.endtoend.proxy.SlowQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A provider that accepts e-mails over HTTP and behaves like Resend: requests are {@code POST /emails} with a bearer
 * token. For a day, a request with the same idempotency key gets the first response again, a 409 while the first
 * request is still in progress, and another 409 if its body differs. Occasionally the provider answers 429, or a
 * response is lost after the e-mail was accepted.
 */
public final class MailProvider implements AutoCloseable {
    private static final String KEY = "Idempotency-Key";
    private static final Duration KEYS_ARE_KEPT = Duration.ofDays(1);
    /** How long accepting an e-mail takes. */
    private static final Duration WORK = Duration.ofMillis(2);
    /** One response is lost for this many accepted e-mails. */
    private static final int ANSWERS_PER_LOSS = 150;
    /** One request in this many is answered with 429. This is rare because the sink then sends nothing for a second. */
    private static final int REQUESTS_PER_REFUSAL = 1_500;

    private final ObjectMapper json = new ObjectMapper();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String apiKey = UUID.randomUUID().toString();
    private final boolean knowsKeys;
    private final HttpServer server;
    private final Map<String, KeyedRequest> requestsByKey = new HashMap<>();
    private final List<Mail> accepted = new ArrayList<>();
    private final Semaphore troubled = new Semaphore(0);
    private final SlowQueue queue = new SlowQueue();
    private volatile Optional<MailTrouble> trouble = Optional.empty();
    private long requests;

    /** The first request with a key. It has no answer while it is in progress. */
    private record KeyedRequest(String body, long nanos, Optional<Answer> answer) {
        boolean isKept() {
            return System.nanoTime() - nanos < KEYS_ARE_KEPT.toNanos();
        }
    }

    private record Answer(int status, Map<String, String> headers, String body) {
        static final Answer TOO_MANY_REQUESTS =
                new Answer(429, Map.of("Retry-After", "1"), "{\"name\":\"rate_limit_exceeded\"}");

        static Answer refused(int status, String error) {
            return new Answer(status, Map.of(), "{\"statusCode\":" + status + ",\"name\":\"" + error + "\"}");
        }
    }

    private MailProvider(boolean knowsKeys) {
        this.knowsKeys = knowsKeys;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("The mail provider can't listen", e);
        }
        server.setExecutor(threads);
        server.createContext("/emails", this::handle);
        server.start();
    }

    /** Starts a provider that recognises repeated requests by their idempotency keys. */
    public static MailProvider withKeys() {
        return new MailProvider(true);
    }

    /** Starts a provider that treats each request as a new e-mail. */
    public static MailProvider withoutKeys() {
        return new MailProvider(false);
    }

    /** The address, without a slash at the end. */
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The bearer token that requests need. */
    public String apiKey() {
        return apiKey;
    }

    /** Every accepted e-mail. One that was accepted twice is in the list twice. */
    public synchronized List<Mail> accepted() {
        return List.copyOf(accepted);
    }

    /** Simulates a problem until {@link #endTrouble}. */
    public void begin(MailTrouble problem) {
        troubled.drainPermits();
        trouble = Optional.of(problem);
    }

    /** Waits until a request runs into the problem, and returns whether one did in time. */
    public boolean awaitTrouble(Duration within) {
        try {
            return troubled.tryAcquire(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends the simulated problem. */
    public void endTrouble() {
        trouble = Optional.empty();
    }

    /** The queue that each e-mail passes before it is accepted. */
    public SlowQueue queue() {
        return queue;
    }

    private void handle(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("GET")) {
            // for reading the e-mails with curl; needs no token
            answer(exchange, new Answer(200, Map.of(), json.writeValueAsString(accepted()) + "\n"));
            return;
        }
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Optional<String> key =
                Optional.ofNullable(exchange.getRequestHeaders().getFirst(KEY)).filter(each -> knowsKeys);
        Optional<MailTrouble> met = trouble;
        if (met.isPresent()) {
            troubled.release();
        }
        if (met.equals(Optional.of(MailTrouble.CONNECTIONS_CLOSED))) {
            exchange.close();
            return;
        }
        Optional<Answer> early = met.flatMap(MailProvider::refusal)
                .or(() -> refuse(exchange, body))
                .or(() -> key.flatMap(each -> begin(each, body)));
        if (early.isPresent()) {
            answer(exchange, early.get());
            return;
        }
        queue.serve(1);
        LockSupport.parkNanos(WORK.toNanos());
        boolean loses = accept(key, body);
        if (loses || met.equals(Optional.of(MailTrouble.ANSWERS_LOST))) {
            exchange.close();
        } else if (met.equals(Optional.of(MailTrouble.ANSWERS_STALLED))) {
            stall(exchange, acceptance(body));
        } else if (met.equals(Optional.of(MailTrouble.ERRORS))) {
            answer(exchange, Answer.refused(500, "application_error"));
        } else {
            answer(exchange, acceptance(body));
        }
    }

    /** The response that refuses a request during this problem; empty if the request is processed. */
    private static Optional<Answer> refusal(MailTrouble met) {
        return switch (met) {
            case TOO_MANY_REQUESTS -> Optional.of(Answer.TOO_MANY_REQUESTS);
            case CREDENTIALS_REFUSED -> Optional.of(Answer.refused(401, "invalid_api_key"));
            case ERRORS ->
                ThreadLocalRandom.current().nextBoolean()
                        ? Optional.of(Answer.refused(500, "application_error"))
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    /** The response to a request that is refused; empty if the request is valid. */
    private Optional<Answer> refuse(HttpExchange exchange, String body) {
        if (!exchange.getRequestMethod().equals("POST")) {
            return Optional.of(Answer.refused(405, "method_not_allowed"));
        }
        if (!("Bearer " + apiKey).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            return Optional.of(Answer.refused(401, "invalid_api_key"));
        }
        if (wantsFewerRequests()) {
            return Optional.of(Answer.TOO_MANY_REQUESTS);
        }
        return read(body).isPresent() ? Optional.empty() : Optional.of(Answer.refused(422, "missing_required_field"));
    }

    private synchronized boolean wantsFewerRequests() {
        requests++;
        return requests % REQUESTS_PER_REFUSAL == 0;
    }

    /**
     * Remembers a request with a key. If there was an earlier one with that key, returns the response to the
     * repetition.
     */
    private synchronized Optional<Answer> begin(String key, String body) {
        KeyedRequest first = requestsByKey.get(key);
        if (first == null || !first.isKept()) {
            requestsByKey.put(key, new KeyedRequest(body, System.nanoTime(), Optional.empty()));
            return Optional.empty();
        }
        if (!first.body().equals(body)) {
            return Optional.of(Answer.refused(409, "invalid_idempotent_request"));
        }
        return first.answer().or(() -> Optional.of(Answer.refused(409, "concurrent_idempotent_requests")));
    }

    /** Accepts the e-mail, and returns whether the response is to be lost. */
    private synchronized boolean accept(Optional<String> key, String body) {
        accepted.add(read(body).orElseThrow());
        key.ifPresent(each -> requestsByKey.computeIfPresent(
                each, (same, first) -> new KeyedRequest(body, first.nanos(), Optional.of(acceptance(body)))));
        return accepted.size() % ANSWERS_PER_LOSS == 0;
    }

    private static Answer acceptance(String body) {
        UUID id = UUID.nameUUIDFromBytes(body.getBytes(StandardCharsets.UTF_8));
        return new Answer(200, Map.of(), "{\"id\":\"" + id + "\"}");
    }

    /** The e-mail in a request; empty if a required field is missing. */
    private Optional<Mail> read(String body) {
        try {
            JsonNode mail = json.readTree(body);
            boolean complete = List.of("from", "to", "subject", "text").stream()
                    .allMatch(field -> mail.path(field).isTextual());
            return complete
                    ? Optional.of(new Mail(
                            mail.path("to").asText(),
                            mail.path("subject").asText(),
                            mail.path("text").asText(),
                            mail.path("html").asText()))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void answer(HttpExchange exchange, Answer answer) throws IOException {
        try (exchange) {
            byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            answer.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Sends half of a response and leaves the connection open. */
    private static void stall(HttpExchange exchange, Answer answer) throws IOException {
        byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.status(), body.length);
        exchange.getResponseBody().write(body, 0, body.length / 2);
        exchange.getResponseBody().flush();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
