package io.effectivelyonce.localstack.proxy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A proxy in front of PostgreSQL that records what the client sends. */
public final class RecordingProxy implements AutoCloseable {

    private final List<String> sent = Collections.synchronizedList(new ArrayList<>());

    private final TcpProxy proxy;

    /** Starts the proxy on its own port, for a server at this port of the machine. */
    public RecordingProxy(int serverPort) {
        proxy = new TcpProxy(serverPort, client -> new Connection());
    }

    /** The port for clients. */
    public int port() {
        return proxy.port();
    }

    /** The data that the client has sent, one string for each write. */
    public List<String> sent() {
        return List.copyOf(sent);
    }

    private final class Connection implements TcpProxy.Filter {

        @Override
        public boolean passesRequest(byte[] bytes, int length) {
            String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
            sent.add(text);
            return true;
        }
    }

    @Override
    public void close() {
        proxy.close();
    }
}
