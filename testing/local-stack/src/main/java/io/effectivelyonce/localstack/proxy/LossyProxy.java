package io.effectivelyonce.localstack.proxy;

import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Loses responses of an HTTP server: the server processes the request, and then the connection is closed. */
public final class LossyProxy implements AutoCloseable {
    private final AtomicInteger lost = new AtomicInteger();
    private final TcpProxy proxy;

    /**
     * Starts the proxy on its own port.
     *
     * @param server the server's URL, which must be on this machine
     * @param lose called for each response; true if it is to be lost
     */
    public LossyProxy(String server, BooleanSupplier lose) {
        proxy = new TcpProxy(URI.create(server).getPort(), client -> new TcpProxy.Filter() {
            @Override
            public boolean passesAnswer(byte[] bytes, int length) {
                boolean loses = lose.getAsBoolean();
                if (loses) {
                    lost.incrementAndGet();
                }
                return !loses;
            }
        });
    }

    /** The URL for clients. */
    public String url() {
        return "http://127.0.0.1:" + proxy.port();
    }

    /** The number of lost responses. */
    public int lost() {
        return lost.get();
    }

    @Override
    public void close() {
        proxy.close();
    }
}
