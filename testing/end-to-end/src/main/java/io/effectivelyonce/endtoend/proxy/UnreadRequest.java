package io.effectivelyonce.endtoend.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stops reading in the middle of a large request, like a server that hangs. Then all buffers between are full, and the
 * client's write blocks. It must close the connection on its own, because its read timeout doesn't apply to a write.
 */
final class UnreadRequest {
    /** Far larger than ordinary requests. Only a large one, such as a COPY, exceeds it. */
    private static final long LARGE = 200_000;

    /** How long the proxy waits for the end of the connection after it has emptied the buffers. */
    private static final int ANSWER_MS = 2_000;

    private final AtomicBoolean due = new AtomicBoolean();
    private final Signal givenUp = new Signal();
    private volatile Duration length = Duration.ZERO;

    /** Stops reading at the next large request, for this time. */
    void begin(Duration lasting) {
        givenUp.reset();
        length = lasting;
        due.set(true);
    }

    /** Waits until the client closes such a connection on its own, and returns whether it did within the time. */
    boolean awaitGivenUp(Duration within) {
        boolean happened = givenUp.await(within);
        due.set(false);
        return happened;
    }

    /**
     * Returns whether the proxy should continue to read this connection. If not, it returns only after the pause.
     * {@code unanswered} is the number of bytes that the client has sent since the last response.
     */
    boolean isReadOn(Socket client, long unanswered) throws IOException {
        if (unanswered < LARGE || !due.compareAndSet(true, false)) {
            return true;
        }
        try {
            new CountDownLatch(1).await(length.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (isClosed(client)) {
            givenUp.give();
        }
        return false;
    }

    /** Reads the rest of the buffers. If the client has closed the connection, the end of the stream follows. */
    private static boolean isClosed(Socket client) throws IOException {
        client.setSoTimeout(ANSWER_MS);
        byte[] buffer = new byte[1 << 16];
        InputStream in = client.getInputStream();
        try {
            while (in.read(buffer) >= 0) {
                // the data isn't needed any more
            }
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            // the client closed it without reading the last answer
            return true;
        }
    }
}
