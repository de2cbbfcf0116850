package io.effectivelyonce.benchmarks.values;

import io.effectivelyonce.benchmarks.values.EndlessServer.Answer;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.sink.task.DetachedTask;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.connect.errors.ConnectException;

/** Lets sinks write a record to servers whose responses never end. Each case returns what became of the record. */
final class EndlessResponses {
    private static final Duration WAIT = Duration.ofSeconds(5);
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";
    private static final Answer BODY = new Answer(OK + "\r\n{\"items\":[", "{},{},{},{},");
    private static final Map<String, String> RULES = Map.of("response.rules", "retry:200:error");
    private static final AtomicLong OFFSET = new AtomicLong(1_000_000);

    private EndlessResponses() {}

    static Map<String, Callable<String>> all(Supplier<DatabaseServer> database) {
        Map<String, Callable<String>> all = new LinkedHashMap<>();
        all.put("http: endless headers", () -> http(new Answer(OK, "A: b\r\n"), url -> Sinks.http(url, Map.of())));
        all.put("http: endless body", () -> http(BODY, url -> Sinks.http(url, RULES)));
        all.put(
                "http: endless trailers",
                () -> http(new Answer(CHUNKED + "2\r\nok\r\n0\r\n", "A: b\r\n"), url -> Sinks.http(url, RULES)));
        all.put(
                "http: endless token",
                () -> http(
                        BODY,
                        url -> Sinks.http(
                                url,
                                Map.of(
                                        "auth.type",
                                        "oauth2",
                                        "oauth2.token.url",
                                        url,
                                        "oauth2.client.id",
                                        "shop",
                                        "oauth2.client.secret",
                                        "secret"))));
        all.put("http: endless reconciliation", () -> reconcile(database.get()));
        all.put("smtp: endless greeting", () -> smtp("EHLO", new Answer("", "250-hello\r\n"), database.get()));
        all.put("smtp: endless confirmation", () -> smtp(".", new Answer("", "250-queued\r\n"), database.get()));
        all.put("smtp: endless line", () -> smtp(".", new Answer("250 ", "queued "), database.get()));
        all.put("es: endless body", () -> search(BODY));
        all.put("es: error of 5 million objects", () -> {
            String objects = "{\"error\":[" + "{},".repeat(5_000_000) + "{}]}";
            return search(new Answer(
                    "HTTP/1.1 503 Unavailable\r\nContent-Length: " + objects.length() + "\r\n\r\n" + objects, ""));
        });
        return all;
    }

    private static String http(Answer answer, Function<String, DetachedTask> sink) throws IOException {
        try (EndlessServer server = new EndlessServer("", line -> line.isEmpty() ? answer : Answer.NONE)) {
            return write(sink.apply(server.url())) + " after " + server.endlessAnswers() + " endless responses";
        }
    }

    private static String search(Answer answer) throws IOException {
        return http(answer, Sinks::search);
    }

    private static String reconcile(DatabaseServer database) throws IOException {
        Answer failure = new Answer("HTTP/1.1 500 Failed\r\nContent-Length: 0\r\n\r\n", "");
        try (EndlessServer service = new EndlessServer("", line -> line.isEmpty() ? failure : Answer.NONE)) {
            return http(BODY, url -> {
                Map<String, String> options = Sinks.deliveryTable(database);
                options.put("delivery.consumer", "reconciling");
                options.put("idempotency.key.header", null);
                options.put("key.window.ms", null);
                options.put("behavior.on.unknown", "reconcile");
                options.put("reconcile.url", url + "/${event.id}");
                options.put("reconcile.settle.ms", "0");
                options.put("reconcile.delivered.status.codes", "200");
                return Sinks.http(service.url(), options);
            });
        }
    }

    private static String smtp(String command, Answer answer, DatabaseServer database) throws IOException {
        Function<String, Answer> replies = line -> {
            String word = line.split(" ", 2)[0];
            return word.equals(command)
                    ? answer
                    : switch (word) {
                        case "EHLO", "MAIL", "RCPT", "." -> new Answer("250 Ok\r\n", "");
                        case "DATA" -> new Answer("354 Go on\r\n", "");
                        default -> Answer.NONE;
                    };
        };
        try (EndlessServer server = new EndlessServer("220 ESMTP\r\n", replies)) {
            return write(Sinks.smtp("127.0.0.1", server.port(), database)) + " after " + server.endlessAnswers()
                    + " endless replies";
        }
    }

    private static String write(DetachedTask task) {
        try (task) {
            return task.write(Examples.parsed(OFFSET.incrementAndGet(), "\"amount\":1"), WAIT)
                    .outcome()
                    .name()
                    .toLowerCase(Locale.ROOT);
        } catch (ConnectException e) {
            if (!e.getMessage().contains("has no outcome")) {
                throw e;
            }
            return "waits";
        }
    }
}
