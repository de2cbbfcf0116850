package io.effectivelyonce.elasticsearch.integration.crashes;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.localstack.proxy.HttpForwarder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Forwards HTTP requests to a server, and runs an action before the client gets the first response with a certain text.
 */
public final class AnswerInterceptor implements AutoCloseable {
    private final HttpServer http;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean found = new AtomicBoolean();

    public AnswerInterceptor(String server, String text, Runnable before) throws IOException {
        this(server, text, before, OptionalInt.empty());
    }

    /** @param status replaces that response, as when a gateway has lost it */
    public AnswerInterceptor(String server, String text, Runnable before, OptionalInt status) throws IOException {
        HttpForwarder forwarder = new HttpForwarder(server);
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        http.createContext("/", exchange -> {
            try (exchange) {
                HttpResponse<byte[]> answer =
                        forwarder.send(exchange, exchange.getRequestBody().readAllBytes());
                if (new String(answer.body(), StandardCharsets.UTF_8).contains(text) && !found.getAndSet(true)) {
                    before.run();
                    if (status.isPresent()) {
                        HttpForwarder.answer(exchange, status.getAsInt(), new byte[0]);
                        return;
                    }
                }
                HttpForwarder.answer(exchange, answer);
            }
        });
        http.setExecutor(threads);
        http.start();
    }

    public String url() {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /** Whether there was such a response. */
    public boolean found() {
        return found.get();
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
    }
}
