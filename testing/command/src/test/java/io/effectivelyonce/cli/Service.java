package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** The HTTP service of a sink, which keeps the bodies that it gets. */
public final class Service implements AutoCloseable {
    public static final int NO_ANSWER = 0;

    public final List<String> received = new CopyOnWriteArrayList<>();
    public volatile int status;
    public volatile String body = "";
    private volatile CompletableFuture<Void> mayRespond = CompletableFuture.completedFuture(null);
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    public Service(int firstStatus) throws IOException {
        status = firstStatus;
        server.createContext("/", exchange -> {
            int answer = status;
            received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            mayRespond.join();
            if (answer != NO_ANSWER) {
                byte[] bytes = body.getBytes(UTF_8);
                exchange.sendResponseHeaders(answer, bytes.length == 0 ? -1 : bytes.length);
                if (bytes.length > 0) {
                    exchange.getResponseBody().write(bytes);
                }
            }
            exchange.close();
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** Leaves each request without a response until {@link #releaseResponses}. */
    public void holdResponses() {
        mayRespond = new CompletableFuture<>();
    }

    public void releaseResponses() {
        mayRespond.complete(null);
    }

    @Override
    public void close() {
        releaseResponses();
        server.stop(0);
    }
}
