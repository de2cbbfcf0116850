package io.effectivelyonce.smtp.client;

import io.effectivelyonce.delivery.oauth.NoCredentialsException;
import io.effectivelyonce.delivery.oauth.OAuthTokens;
import io.effectivelyonce.delivery.oauth.Secrets;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.httpcommon.HttpSender;
import io.effectivelyonce.smtp.config.ServerOptions;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Provides the current credentials, which contain either a password or a token that this class renews. It is used by a
 * single thread, and never blocks.
 */
final class Logins {
    /** Token servers normally respond much faster. */
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(10);

    private final Secrets secrets;
    private final Optional<HttpSender> http;
    private final Optional<OAuthTokens> tokens;

    Logins(SmtpSinkConfig config, HttpClientConfig tls) {
        this.secrets = new Secrets(config.secrets(), Optional.empty(), System::nanoTime);
        this.http = config.oauth().map(oauth -> new HttpSender(tls, TOKEN_TIMEOUT, TOKEN_TIMEOUT));
        this.tokens = config.oauth().map(oauth -> OAuthTokens.of(oauth, secrets, http.orElseThrow(), System::nanoTime));
    }

    /** See {@link OAuthTokens#prepare}. */
    void prepare(Executor thread, Consumer<Optional<NoCredentialsException>> then) {
        if (tokens.isPresent()) {
            tokens.get().prepare(thread, then);
        } else {
            then.accept(Optional.empty());
        }
    }

    boolean isReady() {
        return tokens.isEmpty() || tokens.get().current().isPresent();
    }

    /** Returns the credentials for a new connection. This method may be called only while they are ready. */
    Login current() {
        String secret = tokens.isPresent() ? tokens.get().current().orElseThrow() : secrets.get(ServerOptions.PASSWORD);
        return new Login(secrets.get(ServerOptions.USER), secret, tokens.isPresent());
    }

    /** Handles credentials that the server has rejected, and returns whether the next credentials will be different. */
    boolean refused(Login used) {
        secrets.refuse();
        return tokens.isPresent() ? tokens.get().refused(used.secret()) : !used.equals(current());
    }

    /** Reads the secrets again if they were refused. This method is called by the task's thread. */
    void refreshIfRefused(Supplier<Map<String, String>> configured) {
        secrets.refreshIfRefused(configured);
    }

    void close() {
        http.ifPresent(HttpSender::close);
    }
}
