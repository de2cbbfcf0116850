package io.effectivelyonce.httpcommon;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Opens a connection to a server without sending a request. Uses the proxy if there is one, and TLS if the address is
 * https.
 */
public final class ConnectionProbe {
    /**
     * How long to wait for the server to reject the client's certificate: a server that doesn't trust the client's
     * certificate reports it only after the handshake, and one that does sends nothing.
     */
    private static final int REJECTION_MILLIS = 250;

    /** The maximum length of a proxy's response to CONNECT. */
    private static final int MAX_RESPONSE_LENGTH = 16 * 1024;

    /** Stands for a proxy that closes the connection, or whose response is not HTTP. */
    private static final int NO_STATUS = 0;

    /**
     * Why there is no connection.
     *
     * @param option the option to check
     */
    public record Problem(String option, String message) {}

    private final HttpClientConfig config;
    private final int millis;

    /** @param timeout the timeout of each step */
    public ConnectionProbe(HttpClientConfig config, Duration timeout) {
        this.config = config;
        this.millis = Math.toIntExact(timeout.toMillis());
    }

    /**
     * Connects to the server at an address.
     *
     * @param option the option with the address
     * @return the problem; empty if the connection works
     */
    public Optional<Problem> problem(URI address, String option) {
        boolean tls = "https".equalsIgnoreCase(address.getScheme());
        int port = address.getPort() > 0 ? address.getPort() : tls ? 443 : 80;
        Optional<InetSocketAddress> proxy = config.proxy(address);
        try (Socket socket = new Socket()) {
            String optionOfFirstHop = proxy.isPresent() ? config.proxyOption() : option;
            try {
                connect(socket, proxy.orElse(InetSocketAddress.createUnresolved(address.getHost(), port)));
            } catch (UnknownHostException e) {
                return Optional.of(new Problem(optionOfFirstHop, "specifies a host that can't be resolved"));
            } catch (IOException e) {
                return Optional.of(new Problem(optionOfFirstHop, "can't be reached: " + reason(e)));
            }
            if (tls && proxy.isPresent()) {
                int status = tunnel(socket, address.getHost() + ":" + port);
                if (status == NO_STATUS) {
                    return Optional.of(new Problem(
                            optionOfFirstHop,
                            "points to a server that doesn't respond as an HTTP proxy; check the proxy's port, which"
                                    + " must not be one for SOCKS"));
                }
                if (status != 200) {
                    return Optional.of(new Problem(
                            optionOfFirstHop,
                            "points to a proxy that refuses the connection: it responds with status " + status
                                    + (status == 407 ? "; check the proxy's user and password" : "")));
                }
            }
            return tls ? handshake(socket, address.getHost(), port, option) : Optional.empty();
        } catch (IOException e) {
            return Optional.of(new Problem(option, "can't be reached: " + reason(e)));
        }
    }

    private String reason(IOException e) {
        if (e instanceof SocketTimeoutException) {
            return "there was no response within " + millis
                    + " ms, so the server is slow or a firewall drops the connection";
        }
        return e instanceof ConnectException
                ? "no server listens on this port"
                : e.getClass().getSimpleName();
    }

    private void connect(Socket socket, InetSocketAddress address) throws IOException {
        InetSocketAddress resolved = new InetSocketAddress(address.getHostString(), address.getPort());
        if (resolved.isUnresolved()) {
            throw new UnknownHostException();
        }
        socket.connect(resolved, millis);
        socket.setSoTimeout(millis);
    }

    /** Asks the proxy for a tunnel, and returns the status of its response. */
    private int tunnel(Socket socket, String hostAndPort) throws IOException {
        String credentials = config.headers().get("Proxy-Authorization");
        String request = "CONNECT " + hostAndPort + " HTTP/1.1\r\nHost: " + hostAndPort + "\r\n"
                + (credentials == null ? "" : "Proxy-Authorization: " + credentials + "\r\n") + "\r\n";
        try {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return readStatus(socket.getInputStream());
        } catch (SocketException e) { // a timeout is another exception, and may be the fault of the server
            return NO_STATUS;
        }
    }

    private static int readStatus(InputStream in) throws IOException {
        StringBuilder response = new StringBuilder();
        while (response.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0 || response.length() > MAX_RESPONSE_LENGTH) {
                return NO_STATUS;
            }
            response.append((char) next);
        }
        String[] words = response.toString().split("\\s", 3);
        return words.length > 1 && words[1].matches("\\d{3}") ? Integer.parseInt(words[1]) : NO_STATUS;
    }

    private Optional<Problem> handshake(Socket socket, String host, int port, String option) {
        TlsContext tls = config.tls();
        try (SSLSocket encrypted =
                (SSLSocket) tls.context().getSocketFactory().createSocket(socket, host, port, true)) {
            encrypted.setSSLParameters(tls.parameters());
            encrypted.startHandshake();
            encrypted.setSoTimeout(REJECTION_MILLIS);
            try {
                if (encrypted.getInputStream().read() < 0) {
                    throw new EOFException(); // Node.js rejects a client's certificate without an alert
                }
            } catch (SocketTimeoutException e) {
                // The server has not rejected the client's certificate.
            }
            return Optional.empty();
        } catch (SocketTimeoutException e) {
            return Optional.of(new Problem(
                    option,
                    "points to a server that doesn't complete the TLS handshake in time; either it is slow, or it"
                            + " uses no TLS on this port"));
        } catch (SSLException e) {
            return Optional.of(
                    HttpSender.isCausedBy(CertificateException.class, e)
                            ? new Problem(
                                    config.trustOption(),
                                    "is not enough to trust the server's certificate: " + e.getMessage())
                            : new Problem(
                                    option,
                                    "points to a server that closed the TLS connection; check that it uses TLS on"
                                            + " this port, and whether it requires a client certificate: "
                                            + e.getMessage()));
        } catch (IOException e) {
            return Optional.of(new Problem(
                    option,
                    "points to a server that closed the TLS connection; check that it uses TLS on this port, and"
                            + " whether it requires a client certificate"));
        }
    }
}
