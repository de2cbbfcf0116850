package io.effectivelyonce.localstack.proxy;

import io.effectivelyonce.localstack.server.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.SocketFactory;

/**
 * A TCP proxy in front of a server on this machine. It forwards everything. It can also close connections, be
 * unreachable for a while, add latency, and break a connection between any two messages with a {@link Filter}. The
 * server may be stopped and started.
 */
public final class TcpProxy implements AutoCloseable {
    private static final int BUFFER = 1 << 20;
    private static final Duration END = Duration.ofSeconds(5);

    private final Route route;
    private final Function<Socket, Filter> filters;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final int port;
    private volatile int serverPort;
    private volatile Duration delay = Duration.ZERO;
    private volatile ServerSocket listening;
    private volatile Thread accepting;

    /** Decides which data of one connection are forwarded. If data are not forwarded, the connection is closed. */
    public interface Filter {
        /** Whether these bytes from the client are forwarded to the server. */
        default boolean passesRequest(byte[] bytes, int length) throws IOException {
            return true;
        }

        /** Whether these bytes from the server are forwarded to the client. */
        default boolean passesAnswer(byte[] bytes, int length) throws IOException {
            return true;
        }
    }

    /** Opens the connection to the server for a client. */
    interface Route {
        Socket connect(Socket client, int serverPort) throws IOException;
    }

    /** Forwards everything to the server at this port. */
    public TcpProxy(int serverPort) {
        this(serverPort, client -> new Filter() {});
    }

    /**
     * Forwards data that the filters allow. Each connection gets its own filter, which is created for the client's
     * socket.
     */
    public TcpProxy(int serverPort, Function<Socket, Filter> filters) {
        this(serverPort, (client, port) -> new Socket(InetAddress.getLoopbackAddress(), port), filters);
    }

    /**
     * Reaches the server with these sockets, so that clients and filters see plain text of a server that speaks TLS.
     */
    public static TcpProxy through(SocketFactory sockets, int serverPort, Function<Socket, Filter> filters) {
        return new TcpProxy(
                serverPort,
                (client, port) ->
                        sockets.createSocket(InetAddress.getLoopbackAddress().getHostAddress(), port),
                filters);
    }

    TcpProxy(int serverPort, Route route, Function<Socket, Filter> filters) {
        this.serverPort = serverPort;
        this.route = route;
        this.filters = filters;
        this.port = Ports.free();
        this.listening = listen(port);
    }

    /** The port for clients. */
    public int port() {
        return port;
    }

    /** The server's port for new connections. */
    public int serverPort() {
        return serverPort;
    }

    /** Forwards new connections to another port, and closes the existing ones. */
    public void leadTo(int otherPort) {
        serverPort = otherPort;
        cut();
    }

    /** Forwards new connections to another port and keeps the existing ones, as when a name gets a new address. */
    public void leadNewConnectionsTo(int otherPort) {
        serverPort = otherPort;
    }

    /** Delays all data of new connections in both directions, however much is in transit. */
    public TcpProxy delay(Duration oneWay) {
        delay = oneWay;
        return this;
    }

    /** Closes all connections, even in the middle of a request. New ones are accepted. */
    public void cut() {
        // A client may connect again before the last socket is closed, and that connection must stay open.
        Set.copyOf(sockets).forEach(this::close);
    }

    /** Closes all connections and refuses new ones, so that clients can't reach the server until {@link #restore}. */
    public void disconnect() {
        close(listening);
        try {
            // the port accepts connections as long as this thread waits for one
            accepting.join(END.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        cut();
    }

    /** Accepts connections again on the same port. */
    public void restore() {
        listening = listen(port);
    }

    private ServerSocket listen(int at) {
        try {
            ServerSocket socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), at));
            accepting = daemon(() -> accept(socket));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException("The proxy can't listen on port " + at, e);
        }
    }

    private void accept(ServerSocket on) {
        while (!on.isClosed()) {
            try {
                Socket client = on.accept();
                sockets.add(client);
                daemon(() -> connect(client));
                if (on.isClosed()) {
                    // it was accepted while the others were closed
                    close(client);
                }
            } catch (IOException e) {
                // the socket was closed, so the loop ends
            }
        }
    }

    private void connect(Socket client) {
        try {
            Socket server = route.connect(client, serverPort);
            sockets.add(server);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Filter filter = filters.apply(client);
            daemon(() -> forward(client, server, filter::passesRequest));
            daemon(() -> forward(server, client, filter::passesAnswer));
            if (client.isClosed()) {
                // it was closed in the meantime
                close(server);
            }
        } catch (IOException e) {
            // the server isn't running, so the client's connection is closed
            close(client);
        }
    }

    private interface Direction {
        boolean passes(byte[] bytes, int length) throws IOException;
    }

    private void forward(Socket from, Socket to, Direction direction) {
        byte[] buffer = new byte[BUFFER];
        Duration currentDelay = delay;
        try (OutputStream out = currentDelay.isZero() ? to.getOutputStream() : new DelayedOutput(to, currentDelay)) {
            InputStream in = from.getInputStream();
            for (int n = in.read(buffer); n >= 0 && direction.passes(buffer, n); n = in.read(buffer)) {
                out.write(buffer, 0, n);
                out.flush();
            }
        } catch (IOException e) {
            // one side has closed the connection, so the other side is closed too
        } finally {
            close(from);
            if (currentDelay.isZero()) {
                close(to);
            }
        }
    }

    private void close(AutoCloseable socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (Exception e) {
            // nothing more can be done to close it
        }
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    @Override
    public void close() {
        disconnect();
        Ports.giveBack(port);
    }
}
