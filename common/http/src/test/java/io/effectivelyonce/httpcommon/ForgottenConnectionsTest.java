package io.effectivelyonce.httpcommon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ForgottenConnectionsTest {
    @Test
    void connectionsThatAFirewallHasDroppedCostOneTimeoutInTotal() throws Exception {
        int concurrent = 3;
        try (ForgottenConnections server = new ForgottenConnections(concurrent)) {
            HttpSettings none = new HttpSettings(Map.of(), Map.of());
            HttpSender sender =
                    new HttpSender(new HttpClientConfig(none, Map.of()), Duration.ofMinutes(1), Duration.ofMinutes(1));
            ExecutorService threads = Executors.newFixedThreadPool(concurrent);
            try {
                Callable<HttpResult> request =
                        () -> sender.send(sender.newRequest(server.url()).build(), 100);
                for (Future<HttpResult> each : threads.invokeAll(Collections.nCopies(concurrent, request))) {
                    assertThat(each.get()).isInstanceOf(HttpResult.Response.class);
                }
                server.forget();
                HttpRequest impatient = sender.newRequest(server.url())
                        .timeout(Duration.ofSeconds(1))
                        .build();
                assertThat(sender.send(impatient, 100)).isInstanceOf(HttpResult.NoResponse.class);
                assertThat(request.call()).isInstanceOf(HttpResult.Response.class);
                assertThat(System.getProperty("jdk.httpclient.keepalive.timeout"))
                        .isNull();
            } finally {
                threads.shutdownNow();
                sender.close();
            }
        }
    }

    /**
     * Responds when a number of requests have arrived together. After {@link #forget} it responds only on new
     * connections.
     */
    private static final class ForgottenConnections implements AutoCloseable {
        private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final CountDownLatch concurrent;
        private final AtomicInteger accepted = new AtomicInteger();
        private volatile int forgotten;

        ForgottenConnections(int concurrent) throws IOException {
            this.concurrent = new CountDownLatch(concurrent);
            threads.execute(() -> {
                while (!socket.isClosed()) {
                    try {
                        Socket connection = socket.accept();
                        int number = accepted.getAndIncrement();
                        threads.execute(() -> respond(connection, number));
                    } catch (IOException e) {
                        return; // closed
                    }
                }
            });
        }

        URI url() {
            return URI.create("http://127.0.0.1:" + socket.getLocalPort());
        }

        void forget() {
            forgotten = accepted.get();
        }

        private void respond(Socket connection, int number) {
            try (connection) {
                Scanner requests =
                        new Scanner(connection.getInputStream(), StandardCharsets.ISO_8859_1).useDelimiter("\r\n\r\n");
                while (requests.hasNext()) {
                    requests.next();
                    concurrent.countDown();
                    concurrent.await();
                    if (number >= forgotten) {
                        connection
                                .getOutputStream()
                                .write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}"
                                        .getBytes(StandardCharsets.ISO_8859_1));
                    }
                }
            } catch (IOException e) {
                // the client has closed the connection
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
            threads.shutdownNow();
        }
    }
}
