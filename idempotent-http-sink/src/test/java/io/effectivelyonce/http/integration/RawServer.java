package io.effectivelyonce.http.integration;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A server that treats each connection as a test wants, also against the rules of HTTP. */
public final class RawServer implements AutoCloseable {
    /** What happens on a connection; at the end it is closed. */
    public interface Habit {
        void serve(Socket client) throws IOException;
    }

    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Habit habit;

    public RawServer(Habit habit) throws IOException {
        this.habit = habit;
        threads.execute(this::accept);
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket client = socket.accept();
                threads.execute(() -> serve(client));
            } catch (IOException e) {
                // closed, and so the loop ends
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            habit.serve(client);
        } catch (IOException e) {
            // the sink has closed it
        }
    }

    public String url() {
        return "http://127.0.0.1:" + socket.getLocalPort() + "/";
    }

    /** Reads the headers of a request, and returns how many bytes follow them. */
    public static int readHeaders(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("closed");
            }
            head.append((char) next);
        }
        return Integer.parseInt(head.toString().replaceAll("(?is).*content-length: *(\\d+).*", "$1"));
    }

    public static void answer(Socket client, String lines) throws IOException {
        client.getOutputStream()
                .write(("HTTP/1.1 " + lines + "\r\nContent-Length: 0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() throws IOException {
        socket.close();
        threads.shutdownNow();
    }
}
