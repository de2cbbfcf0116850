package io.effectivelyonce.benchmarks.smtp;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * An SMTP server on the loopback address for one measurement. It accepts and discards every mail, and measures the rate
 * from its reply to the first mail until its reply to the last.
 */
final class Receiver implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Latency latency;
    private final int mails;
    private final AtomicInteger accepted = new AtomicInteger();
    private final CompletableFuture<Double> perSecond = new CompletableFuture<>();
    private volatile long first;

    Receiver(Latency latency, int mails) throws IOException {
        this.latency = latency;
        this.mails = mails;
        threads.execute(this::acceptConnections);
    }

    String host() {
        return listening.getInetAddress().getHostAddress();
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Waits for all mails, and returns the mails per second. */
    double await() throws InterruptedException, ExecutionException, TimeoutException {
        return perSecond.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private void acceptConnections() {
        try {
            while (true) {
                Socket client = listening.accept();
                threads.execute(() -> serve(client));
            }
        } catch (IOException e) {
            // close() ends the loop this way
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
            reply(client, Duration.ZERO, "220 localhost");
            for (String command = in.readLine(); command != null; command = in.readLine()) {
                if (command.equals("DATA")) {
                    reply(client, latency.ofCommand(), "354 Go on");
                    receiveMail(client, in);
                } else {
                    reply(client, latency.ofCommand(), command.equals("QUIT") ? "221 Bye" : "250 OK");
                }
            }
        } catch (IOException e) {
            // the connector was deleted during a mail
        }
    }

    private void receiveMail(Socket client, BufferedReader in) throws IOException {
        for (String line = in.readLine(); !".".equals(line); line = in.readLine()) {
            if (line == null) {
                return;
            }
        }
        reply(client, latency.ofDot(), "250 OK");
        int count = accepted.incrementAndGet();
        if (count == 1) {
            first = System.nanoTime();
        } else if (count == mails) {
            perSecond.complete((mails - 1) * 1e9 / (System.nanoTime() - first));
        }
    }

    private static void reply(Socket client, Duration delay, String line) throws IOException {
        long due = System.nanoTime() + delay.toNanos();
        for (long left = delay.toNanos(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        client.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        listening.close();
        threads.shutdown();
    }
}
