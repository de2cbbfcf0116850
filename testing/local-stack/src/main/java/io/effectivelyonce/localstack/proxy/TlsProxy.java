package io.effectivelyonce.localstack.proxy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.effectivelyonce.localstack.server.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;

/**
 * Terminates TLS for a server without it. It can require client certificates and credentials, as secured clusters do.
 */
public final class TlsProxy implements AutoCloseable {
    private final HttpsServer https;
    private final HttpForwarder forwarder;

    /** The required value of the header {@code Authorization}; empty if none is required. */
    private volatile String requiredAuthorization = "";

    private final Map<String, String> lastHeaders = new ConcurrentHashMap<>();

    /**
     * @param key the store with the server's key
     * @param clients the store with the trusted client certificates; null if clients need none
     */
    public TlsProxy(String server, Path key, Path clients) throws IOException, GeneralSecurityException {
        this.forwarder = new HttpForwarder(server);
        SSLContext context = context(key, clients);
        https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        https.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters secure = context.getDefaultSSLParameters();
                secure.setNeedClientAuth(clients != null);
                parameters.setSSLParameters(secure);
            }
        });
        https.createContext("/", this::pass);
        https.start();
    }

    private static SSLContext context(Path key, Path clients) throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(TestCertificates.load(key), TestCertificates.PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(clients == null ? null : TestCertificates.load(clients));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    public String url() {
        return "https://127.0.0.1:" + https.getAddress().getPort();
    }

    public TlsProxy requireAuthorization(String authorization) {
        requiredAuthorization = authorization;
        return this;
    }

    /** A header of the last request. */
    public String header(String name) {
        return lastHeaders.getOrDefault(name, "");
    }

    private void pass(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.getRequestHeaders().forEach((name, values) -> lastHeaders.put(name, values.get(0)));
            if (!requiredAuthorization.isEmpty()
                    && !requiredAuthorization.equals(
                            exchange.getRequestHeaders().getFirst("Authorization"))) {
                HttpForwarder.answer(exchange, 401, new byte[0]);
                return;
            }
            HttpForwarder.answer(exchange, forwarder.send(exchange, body));
        }
    }

    @Override
    public void close() {
        https.stop(0);
    }
}
