package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A proxy that answers CONNECT with a status, and after 200 forwards to one local server. */
final class TunnelProxy implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    TunnelProxy(int status, int serverPort) throws IOException {
        inBackground(() -> {
            while (true) {
                Socket client = socket.accept();
                inBackground(() -> serve(client, status, serverPort));
            }
        });
    }

    private long serve(Socket client, int status, int serverPort) throws IOException {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            requests.add(new Scanner(client.getInputStream(), StandardCharsets.US_ASCII)
                    .useDelimiter("\r\n\r\n")
                    .next());
            client.getOutputStream()
                    .write(("HTTP/1.0 " + status + " Status\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            if (status != 200) {
                return 0;
            }
            inBackground(() -> server.getInputStream().transferTo(client.getOutputStream()));
            return client.getInputStream().transferTo(server.getOutputStream());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the work ends with an exception when its socket is closed
    private void inBackground(Callable<?> work) {
        threads.submit(work);
    }

    int port() {
        return socket.getLocalPort();
    }

    List<String> requests() {
        return requests;
    }

    @Override
    public void close() throws IOException {
        socket.close();
        threads.shutdownNow();
    }
}
