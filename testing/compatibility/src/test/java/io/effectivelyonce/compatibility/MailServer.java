package io.effectivelyonce.compatibility;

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

/**
 * A mail provider. An e-mail with a known idempotency key is not sent again, and is refused if it differs from the
 * first one. The first e-mail about {@link #UNKNOWN} is sent, but answered with status 500.
 */
public final class MailServer implements AutoCloseable {
    /** The order whose first e-mail is sent but answered with status 500. */
    public static final String UNKNOWN = "unknown-order";

    private final Map<String, List<String>> sent = new HashMap<>();
    private final Map<String, String> byKey = new HashMap<>();
    private final HttpServer server;

    private MailServer(HttpServer server) {
        this.server = server;
    }

    public static MailServer start() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        MailServer mails = new MailServer(server);
        server.createContext("/", mails::answer);
        server.start();
        return mails;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
            String mail = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(send(path, key, mail), -1);
        }
    }

    /** Returns the status of the response. */
    private synchronized int send(String path, String key, String mail) {
        String known = key == null ? null : byKey.putIfAbsent(path + " " + key, mail);
        if (known != null) {
            return known.equals(mail) ? 200 : 422;
        }
        List<String> mails = sent.computeIfAbsent(path, first -> new ArrayList<>());
        boolean first = !mails.contains(mail);
        mails.add(mail);
        return mail.contains(UNKNOWN) && first ? 500 : 200;
    }

    /** The e-mails that were sent to this path. */
    synchronized List<String> sent(String path) {
        return List.copyOf(sent.getOrDefault(path, List.of()));
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
