package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the current OAuth token. A new token is fetched shortly before the current one expires, and the current one
 * is used in the meantime. A new token is also fetched once when the endpoint rejects the current one. At most one
 * token request is in flight. An instance is used by a single thread, which never blocks on the token server.
 *
 * <p>While tokens can't be fetched, or the endpoint rejects even new ones, requests to the token server back off
 * exponentially. Otherwise each record would trigger a token request.
 */
public final class OAuthTokens {
    private static final Logger LOG = LoggerFactory.getLogger(OAuthTokens.class);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /** A token is replaced this long before it expires, or a tenth of its lifetime if that is shorter. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    private static final Duration UNLIMITED = Duration.ofDays(3_650);

    /**
     * A token.
     *
     * @param life how long it is valid from the time of the request; empty if it is valid until the endpoint rejects it
     */
    record Token(String text, Optional<Duration> life) {
        /** Doesn't show the token. */
        @Override
        public String toString() {
            return "token";
        }
    }

    /** The token server. */
    interface Server {
        /** Sends the request for a token. The future always completes with a result, never with an exception. */
        CompletableFuture<HttpResult> request();

        Token read(HttpResult result) throws NoCredentialsException;
    }

    private final Server server;
    private final LongSupplier nanos;

    /** The callbacks of {@link #prepare} that wait for the request in flight. */
    private final List<Consumer<Optional<NoCredentialsException>>> waiting = new ArrayList<>();

    private Optional<Token> token = Optional.empty();
    private long renewAt;
    private long expiresAt;
    private boolean fetching;

    /** Why the latest request has given no token; empty after a success. */
    private Optional<NoCredentialsException> failure = Optional.empty();

    private Duration pause = FIRST_PAUSE;

    /** The end of the current pause, on the clock {@link #nanos} like all times here. */
    private long notBefore;

    /** @param nanos a monotonic clock */
    OAuthTokens(Server server, LongSupplier nanos) {
        this.server = server;
        this.nanos = nanos;
        this.notBefore = nanos.getAsLong();
    }

    /**
     * Creates the tokens of a token server without fetching one.
     *
     * @param secrets has the client's ID and secret, and the additional fields of the request
     * @param sender for the requests to the token server; not closed here
     */
    public static OAuthTokens of(OAuthConfig config, Secrets secrets, AsyncSender sender, LongSupplier nanos) {
        return new OAuthTokens(new TokenRequest(config, secrets, sender), nanos);
    }

    /**
     * Fetches a token if there is no valid one.
     *
     * @param thread runs a task on the thread that uses these tokens
     * @param then gets the reason if there is no token for now; called at once if nothing has to be fetched, and
     *     otherwise on that thread
     */
    public void prepare(Executor thread, Consumer<Optional<NoCredentialsException>> then) {
        long now = nanos.getAsLong();
        boolean isDue = token.isEmpty() || now - renewAt >= 0;
        if (isDue && !fetching && (failure.isEmpty() || now - notBefore >= 0)) {
            fetch(thread, now);
        }
        if (token.isPresent() && now - expiresAt < 0) {
            then.accept(Optional.empty());
        } else if (fetching) {
            waiting.add(then);
        } else {
            then.accept(failure);
        }
    }

    private void fetch(Executor thread, long now) {
        fetching = true;
        CompletableFuture<Void> unused =
                server.request().thenAccept(result -> thread.execute(() -> received(result, now)));
    }

    private void received(HttpResult result, long requested) {
        fetching = false;
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "Token request ended in {} ms: {}",
                    Duration.ofNanos(nanos.getAsLong() - requested).toMillis(),
                    result.summary());
        }
        try {
            Token fetched = server.read(result);
            Duration life = fetched.life().orElse(UNLIMITED);
            Duration tenth = life.dividedBy(10);
            token = Optional.of(fetched);
            expiresAt = requested + life.toNanos();
            renewAt = expiresAt - (tenth.compareTo(MARGIN) < 0 ? tenth : MARGIN).toNanos();
            failure = Optional.empty();
        } catch (NoCredentialsException e) {
            failure = Optional.of(e);
            pause(nanos.getAsLong());
        }
        List<Consumer<Optional<NoCredentialsException>>> callbacks = List.copyOf(waiting);
        waiting.clear();
        callbacks.forEach(each -> each.accept(failure));
    }

    /** The latest token, unless the endpoint has refused it. It may have expired since {@link #prepare}. */
    public Optional<String> current() {
        return token.map(Token::text);
    }

    /** Whether there is a token, and the token server has said when it expires. */
    public boolean knowsLifetime() {
        return token.flatMap(Token::life).isPresent();
    }

    /**
     * Handles a token that the endpoint refused.
     *
     * @return whether the next call returns a different one
     */
    public boolean refused(String text) {
        if (token.filter(current -> current.text().equals(text)).isEmpty()) {
            return true; // already replaced after another request was refused
        }
        long now = nanos.getAsLong();
        if (now - notBefore < 0) {
            // A pause follows a refused token or a failed request for one. No token is discarded until it ends.
            return false;
        }
        token = Optional.empty();
        pause(now);
        return true;
    }

    /** Doubles the pause, or starts with the shortest one again if there was no problem for a while. */
    private void pause(long now) {
        boolean quiet = now - notBefore > MAX_PAUSE.toNanos();
        pause = quiet ? FIRST_PAUSE : pause.multipliedBy(2);
        if (pause.compareTo(MAX_PAUSE) > 0) {
            pause = MAX_PAUSE;
        }
        notBefore = now + pause.toNanos();
    }
}
