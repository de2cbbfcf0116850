package io.effectivelyonce.smtp.client;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.delivery.oauth.NoCredentialsException;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;

/**
 * Manages a task's access to its SMTP server: the TLS settings, the credentials and the connections. It contacts no
 * server until a connection is used.
 */
public final class MailServer implements AutoCloseable {
    private final HttpClientConfig tls;
    private final Logins logins;
    private final SessionOpener opener;
    private final ScheduledThreadPoolExecutor timer;
    private final List<SmtpConnection> connections = new CopyOnWriteArrayList<>();

    /** The last one was used most recently, so that a task that needs few connections uses few. */
    private final Deque<SmtpConnection> idle = new ConcurrentLinkedDeque<>();

    /** Reads the files of the certificates. */
    public MailServer(SmtpSinkConfig config) {
        this.tls = new HttpClientConfig(config.tlsSettings(), Map.of());
        this.logins = new Logins(config, tls);
        this.opener = new SessionOpener(config, tls);
        // After the close, nothing has to be timed any more.
        this.timer = new ScheduledThreadPoolExecutor(
                1, TaskThread.factory(config.name() + "-smtp-timer"), new ThreadPoolExecutor.DiscardPolicy());
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Fetches a token if one is needed, connects and logs in. It sends no email. */
    public void check(Duration timeout) throws ConnectionException, InterruptedException, ExecutionException {
        CompletableFuture<Optional<NoCredentialsException>> fetched = new CompletableFuture<>();
        logins.prepare(Runnable::run, fetched::complete);
        Optional<NoCredentialsException> missing = fetched.get();
        if (missing.isPresent()) {
            throw new ConnectionException(
                    OAuthOptions.TOKEN_URL,
                    ReplyClassifier.CREDENTIALS,
                    missing.get().getMessage());
        }
        take().check(logins.current(), timeout);
    }

    /** Reads the configuration again if the server has rejected the credentials or a certificate. */
    public void refreshIfRefused(Supplier<SmtpSinkConfig> current) {
        tls.refreshIfRefused(() -> current.get().tlsSettings());
        logins.refreshIfRefused(() -> current.get().secrets());
    }

    Logins logins() {
        return logins;
    }

    ScheduledExecutorService timer() {
        return timer;
    }

    /** Returns an idle connection, or a new one. The caller limits how many it takes. */
    SmtpConnection take() {
        SmtpConnection connection = idle.pollLast();
        if (connection == null) {
            connection = new SmtpConnection(opener, timer, System::nanoTime);
            connections.add(connection);
        }
        return connection;
    }

    void giveBack(SmtpConnection connection) {
        idle.add(connection);
    }

    /** Closes all connections, also those that are in use. */
    @Override
    public void close() {
        for (SmtpConnection connection = idle.poll(); connection != null; connection = idle.poll()) {
            connection.quit();
        }
        connections.forEach(SmtpConnection::close);
        timer.shutdownNow();
        logins.close();
    }
}
