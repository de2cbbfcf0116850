package io.effectivelyonce.http.integration.security;

import io.effectivelyonce.localstack.server.TestCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Requires a client certificate, and responds with 204 to one request for each connection. Unlike the JDK's HTTP
 * server, it sends an alert to a client whose certificate it refuses, as real servers do.
 */
final class TlsServer implements AutoCloseable {
    private final SSLContext context;
    private final ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicInteger requests = new AtomicInteger();

    private TlsServer(SSLContext context) throws IOException {
        this.context = context;
    }

    /**
     * Starts a server.
     *
     * @param key the store with its key
     * @param clients the store of the authorities whose clients it accepts
     */
    static TlsServer start(Path key, Path clients) throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(TestCertificates.load(key), TestCertificates.PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(TestCertificates.load(clients));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        TlsServer server = new TlsServer(context);
        Thread accepting = new Thread(server::accept, "tls-server");
        accepting.setDaemon(true);
        accepting.start();
        return server;
    }

    private void accept() {
        while (!listening.isClosed()) {
            try (Socket connection = listening.accept()) {
                answer(connection);
            } catch (IOException e) {
                // the client has disconnected or the test has ended
            }
        }
    }

    private void answer(Socket connection) throws IOException {
        SSLSocket encrypted = (SSLSocket) context.getSocketFactory().createSocket(connection, null, false);
        encrypted.setNeedClientAuth(true);
        try {
            encrypted.startHandshake();
        } catch (SSLException e) {
            connection
                    .getInputStream()
                    .transferTo(java.io.OutputStream.nullOutputStream()); // or the reason could get lost
            return;
        }
        InputStream in = encrypted.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                return;
            }
            head.append((char) next);
        }
        int length = Integer.parseInt(head.toString().replaceAll("(?is).*content-length: *(\\d+).*", "$1"));
        in.readNBytes(length);
        requests.incrementAndGet();
        encrypted
                .getOutputStream()
                .write("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        encrypted.close();
    }

    String url() {
        return "https://127.0.0.1:" + listening.getLocalPort();
    }

    int requests() {
        return requests.get();
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
