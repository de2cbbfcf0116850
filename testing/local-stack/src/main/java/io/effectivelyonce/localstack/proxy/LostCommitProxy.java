package io.effectivelyonce.localstack.proxy;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Loses answers of a database to COMMIT: the server commits, and then the connection is closed. Clients must not use
 * TLS.
 */
public final class LostCommitProxy implements AutoCloseable {
    private static final Pattern COMMIT = Pattern.compile("\\bCOMMIT\\b", Pattern.CASE_INSENSITIVE);

    private final AtomicInteger lost = new AtomicInteger();
    private final TcpProxy proxy;

    /**
     * Starts the proxy on its own port.
     *
     * @param serverPort the server's port on this machine
     * @param lose called for each COMMIT; true if its answer is to be lost
     */
    public LostCommitProxy(int serverPort, BooleanSupplier lose) {
        proxy = new TcpProxy(serverPort, client -> new TcpProxy.Filter() {
            private volatile boolean losing;

            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                String request = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
                if (COMMIT.matcher(request).find() && lose.getAsBoolean()) {
                    losing = true;
                }
                return true;
            }

            @Override
            public boolean passesAnswer(byte[] bytes, int length) {
                if (losing) {
                    lost.incrementAndGet();
                    return false;
                }
                return true;
            }
        });
    }

    /** The port for clients. */
    public int port() {
        return proxy.port();
    }

    /** The number of lost answers. */
    public int lost() {
        return lost.get();
    }

    @Override
    public void close() {
        proxy.close();
    }
}
