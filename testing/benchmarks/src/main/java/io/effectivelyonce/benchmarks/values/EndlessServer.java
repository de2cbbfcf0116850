package io.effectivelyonce.benchmarks.values;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A server on the loopback interface that answers lines of a request, and whose answers may never end. */
final class EndlessServer implements AutoCloseable {
    /** An answer whose second part, unless it is empty, is repeated until the client closes the connection. */
    record Answer(String beginning, String repeated) {
        static final Answer NONE = new Answer("", "");
    }

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger endlessAnswers = new AtomicInteger();

    /** @param greeting is sent first on each connection */
    EndlessServer(String greeting, Function<String, Answer> answers) throws IOException {
        threads.execute(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    threads.execute(() -> serve(client, greeting, answers));
                }
            } catch (IOException e) {
                // The server is closed.
            }
        });
    }

    private void serve(Socket client, String greeting, Function<String, Answer> answers) {
        try (client) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            OutputStream out = client.getOutputStream();
            out.write(greeting.getBytes(StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                Answer answer = answers.apply(line);
                out.write(answer.beginning().getBytes(StandardCharsets.UTF_8));
                if (!answer.repeated().isEmpty()) {
                    endlessAnswers.incrementAndGet();
                    byte[] more = answer.repeated().repeat(1_000).getBytes(StandardCharsets.UTF_8);
                    while (true) {
                        out.write(more);
                    }
                }
            }
        } catch (IOException e) {
            // The client has closed the connection.
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    String url() {
        return "http://127.0.0.1:" + port();
    }

    int endlessAnswers() {
        return endlessAnswers.get();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
