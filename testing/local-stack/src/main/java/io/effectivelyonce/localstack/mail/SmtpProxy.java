package io.effectivelyonce.localstack.mail;

import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.localstack.server.Wait;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A proxy for an SMTP server without TLS that can lose or hold back the reply to a mail's final dot. The server then
 * has accepted the mail, and the client doesn't know it.
 */
public final class SmtpProxy implements AutoCloseable {
    private static final String END_OF_MAIL = "\r\n.\r\n";

    private final TcpProxy proxy;
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final AtomicInteger toLose = new AtomicInteger();
    private final AtomicInteger held = new AtomicInteger();
    private volatile boolean holding;

    /** Forwards everything to the server at this port. */
    public SmtpProxy(int serverPort) {
        proxy = new TcpProxy(serverPort, this::accept);
    }

    private TcpProxy.Filter accept(Socket client) {
        clients.add(client);
        return new Dialogue();
    }

    /** The port for clients. */
    public int port() {
        return proxy.port();
    }

    /** Closes the connections of the next mails instead of forwarding the server's replies to them. */
    public void loseReplies(int mails) {
        toLose.set(mails);
    }

    /** How many replies are still to be lost. */
    public int repliesToLose() {
        return toLose.get();
    }

    /** Holds back the reply to each mail until {@link #releaseReplies}. */
    public void holdReplies() {
        holding = true;
    }

    /** How many replies are held back now. */
    public int heldReplies() {
        return held.get();
    }

    /** Forwards the replies that were held back, and all further ones. */
    public void releaseReplies() {
        holding = false;
    }

    /** How many connections clients have opened so far. */
    public int openedConnections() {
        return clients.size();
    }

    /** How many connections have ended so far. */
    public int closedConnections() {
        return (int) clients.stream().filter(Socket::isClosed).count();
    }

    @Override
    public void close() {
        releaseReplies();
        proxy.close();
    }

    /** Recognises the reply to the final dot on one connection. */
    private final class Dialogue implements TcpProxy.Filter {
        /** The client's last bytes, because the end of a mail may arrive in several parts. */
        private volatile String tail = "";

        @Override
        public boolean passesRequest(byte[] bytes, int length) {
            String sent = tail + new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
            tail = sent.substring(Math.max(0, sent.length() - END_OF_MAIL.length()));
            return true;
        }

        @Override
        public boolean passesAnswer(byte[] bytes, int length) {
            if (!tail.equals(END_OF_MAIL)) {
                return true;
            }
            if (holding) {
                held.incrementAndGet();
                while (holding) {
                    Wait.pause();
                }
                held.decrementAndGet();
            }
            return toLose.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
        }
    }
}
