package io.effectivelyonce.smtp.client;

import io.effectivelyonce.smtp.client.Reply.Step;
import io.effectivelyonce.smtp.config.ServerOptions;
import io.effectivelyonce.smtp.mail.Mail;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One connection to the SMTP server, which is opened when an email needs it and then stays open. One thread at a time
 * sends over it, and any thread may {@link #close} it.
 */
final class SmtpConnection {
    /**
     * An older session gets no further email. The server's name may have a new address, or a firewall may have
     * forgotten the connection, so that the next command would wait for its timeout.
     */
    private static final Duration MAX_AGE = Duration.ofMinutes(3);

    private static final Duration QUIT_TIMEOUT = Duration.ofSeconds(1);

    private final SessionOpener opener;
    private final ScheduledExecutorService timer;
    private final LongSupplier nanos;
    private volatile ReplyLimitingSocket socket = new ReplyLimitingSocket();
    private volatile boolean closed;

    /** Null while there is no session. */
    private SmtpTransport transport;

    private long openedAt;

    /**
     * @param timer ends steps that take too long, because a socket has no timeout for writing
     * @param nanos the clock for the age of a session, normally {@link System#nanoTime()}
     */
    SmtpConnection(SessionOpener opener, ScheduledExecutorService timer, LongSupplier nanos) {
        this.opener = opener;
        this.timer = timer;
        this.nanos = nanos;
    }

    /** Connects and logs in, and sends nothing. */
    void check(Login login, Duration timeout) throws ConnectionException {
        long start = System.nanoTime();
        Future<?> deadline = newSocket(timeout);
        try {
            transport = opener.connect(socket, login);
        } catch (ConnectionException e) {
            if (!socket.isConnected() || System.nanoTime() - start < timeout.toNanos()) {
                throw e;
            }
            throw new ConnectionException(
                    e.option(),
                    e.label(),
                    "the SMTP server is too slow for validation, which waits " + timeout.toSeconds()
                            + " seconds, while a task waits for " + ServerOptions.TIMEOUT + " (" + e.getMessage()
                            + ")");
        } finally {
            deadline.cancel(false);
            quit();
        }
    }

    /**
     * Sends all of an email except its final dot. Returns the reply that has ended the attempt instead, or empty if
     * {@link #finish} or {@link #disconnect} must follow.
     */
    Optional<Reply> upload(Mail mail, Login login, Duration timeout) throws ConnectionException {
        quitIfOld();
        if (transport != null) {
            Future<?> deadline = closeAfter(timeout);
            try {
                Optional<Reply> failure = upload(mail);
                // Servers end a session that is idle, has sent many emails or has an expired token. A new one may work.
                if (failure.isEmpty() || failure.get().step() != Step.SENDER || deadline.isDone()) {
                    return failure;
                }
            } finally {
                deadline.cancel(false);
            }
        }
        Future<?> deadline = newSocket(timeout);
        try {
            transport = opener.connect(socket, login);
            return upload(mail);
        } catch (ConnectionException e) {
            disconnect();
            throw e;
        } finally {
            deadline.cancel(false);
        }
    }

    /**
     * After a failure the session is reset for the next email. It is closed if there was no error reply, or if RSET
     * fails.
     */
    private Optional<Reply> upload(Mail mail) {
        Optional<Reply> failure = transport.upload(mail);
        if (failure.isPresent()
                && (failure.get().code() < 400
                        || !transport.command(Step.SENDER, "RSET").isPositive())) {
            disconnect();
        }
        return failure;
    }

    private void quitIfOld() {
        if (transport != null && nanos.getAsLong() - openedAt >= MAX_AGE.toNanos()) {
            Future<?> deadline = closeAfter(QUIT_TIMEOUT);
            quit();
            deadline.cancel(false);
        }
    }

    /** Returns whether the upload's timeout has left the connection open. */
    boolean isOpen() {
        return !socket.isClosed();
    }

    /** Sends the final dot, after which the server may deliver the email. */
    Reply finish(Duration timeout) {
        Future<?> deadline = closeAfter(timeout);
        Reply reply = transport.command(Step.FINAL_DOT, ".");
        deadline.cancel(false);
        if (!reply.isPositive() && reply.code() < 400) {
            disconnect();
        }
        return reply;
    }

    private Future<?> newSocket(Duration timeout) {
        disconnect();
        socket = new ReplyLimitingSocket();
        openedAt = nanos.getAsLong();
        if (closed) {
            closeQuietly(socket);
        }
        return closeAfter(timeout);
    }

    private Future<?> closeAfter(Duration timeout) {
        Socket current = socket;
        return timer.schedule(() -> closeQuietly(current), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends the session without QUIT, so that the server discards an email that lacks its final dot. */
    void disconnect() {
        closeQuietly(socket);
        transport = null;
    }

    /** Ends a session in which no email is under way, without waiting for the server. */
    void quit() {
        try {
            if (transport != null) {
                transport.close();
            }
        } catch (MessagingException e) {
            // The server has ended the session already.
        }
        disconnect();
    }

    /** Ends whatever the connection does, and keeps it from connecting again. */
    void close() {
        closed = true;
        closeQuietly(socket);
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing more is sent or read.
        }
    }
}
