package io.effectivelyonce.endtoend.proxy;

import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A proxy in front of PostgreSQL. It forwards bytes and recognises two strings in them: the server's response to a
 * COMMIT, and the name of the claims table. The faults are aimed at the sink that uses the claims table, and a fault
 * has an effect only if it affects this sink. Other connections, such as the control's, are affected as well.
 */
public final class DatabaseProxy implements AutoCloseable {
    /** The command tag in the server's response to a successful COMMIT. */
    private static final String COMMITTED = "COMMIT\0";

    private static final String CLAIMS = "processed_events";
    /** A small buffer holds little of a large request, so the client notices when the server doesn't read it. */
    private static final int RECEIVE_BUFFER = 1 << 16;

    private final TcpProxy proxy;
    private final AtomicBoolean loseCommit = new AtomicBoolean();
    private final AtomicBoolean loseCommitOfOthers = new AtomicBoolean();
    private final Signal lost = new Signal();
    /** Given whenever a sink with claims sends a request to the server. */
    private final Signal asked = new Signal();

    private final Signal refused = new Signal();
    private final UnreadRequest unread = new UnreadRequest();
    private volatile String refusal = "";

    /** Listens on a free port. The server may be down at times. */
    public DatabaseProxy(int serverPort) {
        proxy = new TcpProxy(serverPort, Connection::new);
    }

    /** The port that the sinks connect to. */
    public int port() {
        return proxy.port();
    }

    /**
     * Lets the next COMMIT succeed, and closes the connection instead of forwarding the response. This happens once to
     * a sink with claims and once to another client.
     *
     * @return whether a sink with claims lost a response within the time
     */
    public boolean loseTheAnswerToACommit(Duration within) {
        lost.reset();
        loseCommitOfOthers.set(true);
        loseCommit.set(true);
        boolean happened = lost.await(within);
        loseCommit.set(false);
        loseCommitOfOthers.set(false);
        return happened;
    }

    /** Waits until a sink with claims sends a request, which is the best moment to interrupt the server. */
    public boolean awaitRequest(Duration within) {
        asked.reset();
        return asked.await(within);
    }

    /** Waits until the server returns an error with this SQLSTATE, and returns whether it did within the time. */
    public boolean awaitRefusal(String sqlState, Duration within) {
        refused.reset();
        refusal = "\0C" + sqlState + "\0";
        boolean happened = refused.await(within);
        refusal = "";
        return happened;
    }

    /** Stops reading in the middle of the next large request, such as a COPY, for this time. */
    public void stopReading(Duration length) {
        unread.begin(length);
    }

    /** Waits until the sink closes such a connection on its own, and returns whether it did within the time. */
    public boolean awaitGivenUp(Duration within) {
        return unread.awaitGivenUp(within);
    }

    /** The port that new connections are forwarded to. */
    public int serverPort() {
        return proxy.serverPort();
    }

    /** Forwards new connections to another port, and closes the existing ones. */
    public void leadTo(int port) {
        proxy.leadTo(port);
    }

    /** Closes every connection, even in the middle of a request. */
    public void cut() {
        proxy.cut();
    }

    private static boolean contains(byte[] bytes, int length, String word) {
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1).contains(word);
    }

    private final class Connection implements TcpProxy.Filter {
        private final Socket client;
        private final AtomicLong unanswered = new AtomicLong();
        private volatile boolean claims;

        Connection(Socket client) {
            this.client = client;
            try {
                client.setReceiveBufferSize(RECEIVE_BUFFER);
            } catch (SocketException e) {
                // the client has already closed the connection
                return;
            }
        }

        @Override
        public boolean passesRequest(byte[] bytes, int length) throws IOException {
            if (claims || contains(bytes, length, CLAIMS)) {
                claims = true;
                asked.give();
            }
            return unread.isReadOn(client, claims ? unanswered.addAndGet(length) : 0);
        }

        @Override
        public boolean passesAnswer(byte[] bytes, int length) {
            unanswered.set(0);
            String awaited = refusal;
            if (!awaited.isEmpty() && contains(bytes, length, awaited)) {
                refused.give();
            }
            if (!contains(bytes, length, COMMITTED)) {
                return true;
            } else if (!claims) {
                return !loseCommitOfOthers.compareAndSet(true, false);
            }
            boolean lose = loseCommit.compareAndSet(true, false);
            if (lose) {
                lost.give();
            }
            return !lose;
        }
    }

    @Override
    public void close() {
        proxy.close();
    }
}
