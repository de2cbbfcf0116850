package io.effectivelyonce.localstack.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An HTTP proxy that supports CONNECT: it connects clients to a port of this machine, and forwards their encrypted
 * traffic.
 */
public final class HttpConnectProxy implements AutoCloseable {
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final AtomicLong sent = new AtomicLong();
    private final TcpProxy proxy = new TcpProxy(0, (client, none) -> connect(client), client -> new TcpProxy.Filter() {
        @Override
        public boolean passesRequest(byte[] bytes, int length) {
            sent.addAndGet(length);
            return true;
        }
    });

    /** The port for clients. */
    public int port() {
        return proxy.port();
    }

    /** The request lines that clients have sent. */
    public List<String> asked() {
        return asked;
    }

    /** The number of bytes from clients to servers. */
    public long sent() {
        return sent.get();
    }

    private Socket connect(Socket client) throws IOException {
        String first = head(client.getInputStream());
        asked.add(first);
        String port = first.split(" ", -1)[1].split(":", -1)[1];
        Socket server = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
        client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return server;
    }

    /** Reads the header of a request, and returns its first line. */
    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the client has closed the connection");
            }
            head.append((char) next);
        }
        return head.substring(0, head.indexOf("\r\n"));
    }

    @Override
    public void close() {
        proxy.close();
    }
}
