package io.effectivelyonce.smtp.client;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Delivery;
import io.effectivelyonce.delivery.DeliveryMetrics;
import io.effectivelyonce.delivery.Sender;
import io.effectivelyonce.delivery.Statuses;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.delivery.table.RequestStore;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import io.effectivelyonce.smtp.mail.Mail;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends emails, running each attempt on a separate thread. An attempt has these steps:
 *
 * <ol>
 *   <li>The email is uploaded without its final dot. If the process dies, the server discards the email.
 *   <li>The task claims the event, by committing the attempt to the delivery table. If the process dies from now on,
 *       the email is in doubt.
 *   <li>The final dot is sent, and the server's reply is the result.
 * </ol>
 *
 * <p>A result is committed no later than the next attempt, so each connection leaves at most one email in doubt.
 */
public final class MailSender implements Sender<Mail> {
    private static final Logger LOG = LoggerFactory.getLogger(MailSender.class);

    /**
     * How long claiming the event may take, while the server waits for the final dot. After the dot, the lease is
     * renewed at this interval too. The lease is four times as long.
     */
    private static final Duration CLAIM_TIME = Duration.ofSeconds(5);

    private static final int MAX_REPLY_LENGTH = 1_024;

    private static final AttemptResult NOT_CLAIMED = AttemptResult.of(
                    AttemptOutcome.DELAYED, ReplyClassifier.NO_REPLY, "its event could not be claimed")
            .atOnceIf(true);

    private static final AttemptResult CLAIMED_TOO_LATE = AttemptResult.of(
            AttemptOutcome.BLOCKED,
            ReplyClassifier.SLOW_CLAIM,
            "the delivery table has taken more than " + CLAIM_TIME.toSeconds()
                    + " s to record the email, so the email was not completed; check the table's database");

    private final MailServer server;
    private final Executor thread;
    private final RequestStore store;
    private final DeliveryMetrics metrics;
    private final ReplyClassifier classifier;
    private final Duration uploadTimeout;
    private final Duration finalReplyTimeout;
    private final ExecutorService attempts;

    /** The connections whose attempts are in their first step. Whoever removes a connection decides how it goes on. */
    private final Set<SmtpConnection> uploading = ConcurrentHashMap.newKeySet();

    /**
     * @param server is closed with this sender
     * @param thread the delivery thread, which alone may use the store
     */
    public MailSender(
            SmtpSinkConfig config, MailServer server, Executor thread, RequestStore store, DeliveryMetrics metrics) {
        this.server = server;
        this.thread = thread;
        this.store = store;
        this.metrics = metrics;
        this.classifier = new ReplyClassifier(config.rules(), config.maxErrorLength());
        this.uploadTimeout = config.requestTimeout();
        this.finalReplyTimeout = config.finalReplyTimeout();
        this.attempts = Executors.newCachedThreadPool(TaskThread.factory(config.name() + "-smtp"));
    }

    @Override
    public void prepare(Delivery<Mail> delivery, Runnable ready, Consumer<AttemptResult> failed) {
        server.logins().prepare(thread, missing -> {
            if (missing.isPresent()) {
                failed.accept(AttemptResult.withoutCredentials(missing.get()));
            } else {
                ready.run();
            }
        });
    }

    @Override
    public boolean isReady() {
        return server.logins().isReady();
    }

    @Override
    public void send(Delivery<Mail> delivery, Consumer<AttemptResult> then) {
        long start = System.nanoTime();
        Login login = server.logins().current();
        SmtpConnection connection = server.take();
        uploading.add(connection);
        DeliveryAttempt attempt = delivery.attempt();
        metrics.sending(delivery.request().size());
        CompletableFuture<AttemptResult> running =
                CompletableFuture.supplyAsync(() -> attempt(connection, delivery, attempt, login), attempts);
        CompletableFuture<AttemptResult> unused = running.whenComplete((ignored, failure) -> thread.execute(() -> {
            // An unexpected exception ends the delivery thread, and so fails the task.
            AttemptResult result = running.join();
            server.giveBack(connection);
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            metrics.ended(took);
            log(delivery, result, took);
            boolean hasNewLogin = result.cause().equals(ReplyClassifier.CREDENTIALS)
                    && server.logins().refused(login)
                    && delivery.rememberIfFirst(Delivery.Once.NEW_CREDENTIALS);
            then.accept(hasNewLogin ? result.atOnceIf(true) : result);
        }));
    }

    private static void log(Delivery<Mail> delivery, AttemptResult result, Duration took) {
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "The email for {} with {} bytes ended in {} ms: {}",
                    delivery.pending(),
                    delivery.request().size(),
                    took.toMillis(),
                    result.message().isEmpty() ? "accepted" : result.message());
        }
    }

    /** Takes the three steps. It blocks, so it runs on one of the threads for attempts. */
    private AttemptResult attempt(
            SmtpConnection connection, Delivery<Mail> delivery, DeliveryAttempt attempt, Login login) {
        Optional<AttemptResult> failure = upload(connection, delivery.request(), login);
        if (!uploading.remove(connection)) {
            return NOT_CLAIMED;
        }
        if (failure.isPresent()) {
            return failure.get();
        }
        long asked = System.nanoTime();
        boolean claimed = awaitClaim(connection, delivery, attempt);
        boolean late = System.nanoTime() - asked >= CLAIM_TIME.toNanos();
        if (!claimed || late || !connection.isOpen()) {
            connection.disconnect();
            return claimed && late ? CLAIMED_TOO_LATE : NOT_CLAIMED;
        }
        Future<?> renewal = server.timer()
                .scheduleWithFixedDelay(
                        () -> thread.execute(() -> store.confirm(attempt, renewed -> {})),
                        CLAIM_TIME.toMillis(),
                        CLAIM_TIME.toMillis(),
                        TimeUnit.MILLISECONDS);
        Reply reply = connection.finish(finalReplyTimeout);
        renewal.cancel(false);
        return reply.isPositive() ? accepted(delivery.request(), reply) : classifier.ofFailure(reply);
    }

    private Optional<AttemptResult> upload(SmtpConnection connection, Mail mail, Login login) {
        try {
            return connection.upload(mail, login, uploadTimeout).map(classifier::ofFailure);
        } catch (ConnectionException e) {
            return Optional.of(ReplyClassifier.of(e));
        }
    }

    /** Has the attempt committed, and returns whether it was granted. */
    private boolean awaitClaim(SmtpConnection connection, Delivery<Mail> delivery, DeliveryAttempt attempt) {
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        thread.execute(() -> {
            if (delivery.isActive()) {
                store.confirm(attempt, confirmed::complete);
            } else {
                confirmed.complete(false);
            }
        });
        try {
            try {
                return confirmed.get(CLAIM_TIME.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                // A server that gives up first would make the email look unknown. The attempt still lasts until
                // the table has answered, so that no more attempts are unfinished than there are connections.
                connection.disconnect();
                return confirmed.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the answer to a claim is never an exception", e);
        }
    }

    /** The reply is kept because it usually has the ID of the email in the server's queue. */
    private static AttemptResult accepted(Mail mail, Reply reply) {
        Map<String, Object> response = new LinkedHashMap<>();
        response.put(SmtpSinkConfig.MESSAGE_ID_FIELD, mail.messageId());
        response.put(
                SmtpSinkConfig.REPLY_FIELD,
                reply.text().substring(0, Math.min(reply.text().length(), MAX_REPLY_LENGTH)));
        return AttemptResult.delivered(Integer.toString(reply.code()))
                .withExcerpt(Optional.of(JsonObjects.text(response)));
    }

    @Override
    public Statuses statuses() {
        return classifier;
    }

    @Override
    public void cancelHarmlessAttempts() {
        for (SmtpConnection connection : Set.copyOf(uploading)) {
            if (uploading.remove(connection)) {
                connection.close();
            }
        }
    }

    @Override
    public void close() {
        attempts.shutdownNow();
        server.close();
    }
}
