package io.effectivelyonce.localstack.proxy;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A proxy that stops permanently at one point, which is the same for the server as if the process of the sink had died.
 * Points are counted from the first request that contains a given word: one before each request reaches the server, and
 * one before each response reaches the client.
 */
public final class CrashPointProxy implements AutoCloseable {
    private final int crashPoint;
    private final AtomicInteger points = new AtomicInteger();
    private final TcpProxy proxy;
    private volatile boolean begun;
    private volatile boolean crashed;

    /** Chooses the messages that have a point before them. By default all have. */
    public interface Selection {
        default boolean beforeRequest(String request) {
            return true;
        }

        default boolean beforeResponse(String request, String response) {
            return true;
        }
    }

    /**
     * Starts the proxy on its own port.
     *
     * @param serverPort the server's port on this machine
     * @param beginning a word in the first request that counts
     * @param crashPoint the point at which it stops, counted from 0
     */
    public CrashPointProxy(int serverPort, String beginning, int crashPoint) {
        this(serverPort, beginning, new Selection() {}, crashPoint);
    }

    /** Starts a proxy that has only the selected points. */
    public CrashPointProxy(int serverPort, String beginning, Selection selection, int crashPoint) {
        this.crashPoint = crashPoint;
        this.proxy = new TcpProxy(serverPort, client -> new TcpProxy.Filter() {
            private volatile String request = "";

            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                request = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
                if (!begun && request.contains(beginning)) {
                    begun = true;
                }
                return passes(selection.beforeRequest(request));
            }

            @Override
            public boolean passesAnswer(byte[] bytes, int length) {
                String response = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
                return passes(selection.beforeResponse(request, response));
            }
        });
    }

    /** The port for clients. */
    public int port() {
        return proxy.port();
    }

    /** Whether the proxy has stopped. */
    public boolean crashed() {
        return crashed;
    }

    /** The number of points so far. */
    public int points() {
        return points.get();
    }

    private boolean passes(boolean counts) {
        if (crashed) {
            return false;
        }
        if (!begun || !counts || points.getAndIncrement() != crashPoint) {
            return true;
        }
        crashed = true;
        proxy.disconnect();
        return false;
    }

    @Override
    public void close() {
        proxy.close();
    }
}
