package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A port that refuses connections. It is the client's end of an open connection, so no other program can take it. */
final class RefusingPort implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Socket client = new Socket();

    RefusingPort() throws IOException {
        client.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        client.connect(server.getLocalSocketAddress());
    }

    String url() {
        return "http://127.0.0.1:" + client.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        try (server) {
            client.close();
        }
    }
}
