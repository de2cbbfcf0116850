package io.effectivelyonce.http.credentials;

import io.effectivelyonce.delivery.oauth.NoCredentialsException;
import io.effectivelyonce.delivery.oauth.OAuthTokens;
import io.effectivelyonce.delivery.oauth.Secrets;
import io.effectivelyonce.http.auth.AuthType;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.http.auth.CredentialsConfig;
import io.effectivelyonce.http.auth.HmacConfig;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.httpcommon.AsyncSender;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Provides the authentication headers and webhook signatures of requests. It is used by a single thread, and never
 * blocks.
 */
public final class ConfiguredCredentials {
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final String BEARER = "Bearer ";
    private static final Pattern SENDABLE = Pattern.compile("[ -~]+");

    private final CredentialsConfig config;
    private final Secrets secrets;
    private final Optional<OAuthTokens> tokens;
    private final InstantSource clock;

    private ConfiguredCredentials(
            CredentialsConfig config, Secrets secrets, Optional<OAuthTokens> tokens, InstantSource clock) {
        this.config = config;
        this.secrets = secrets;
        this.tokens = tokens;
        this.clock = clock;
    }

    /**
     * Creates the credentials without reading files or fetching a token.
     *
     * @param sender for the requests to the token server; not closed here
     */
    public static ConfiguredCredentials of(CredentialsConfig config, AsyncSender sender) {
        return of(config, sender, InstantSource.system(), System::nanoTime);
    }

    static ConfiguredCredentials of(
            CredentialsConfig config, AsyncSender sender, InstantSource clock, LongSupplier nanos) {
        Secrets secrets = new Secrets(config.secrets(), config.file(), nanos);
        return new ConfiguredCredentials(
                config, secrets, config.oauth().map(oauth -> OAuthTokens.of(oauth, secrets, sender, nanos)), clock);
    }

    /**
     * Fetches the token for the next attempts if they need one and there is no valid one.
     *
     * @param thread runs a task on the thread that uses these credentials
     * @param then gets the reason if there are none for now, because the token server can't be reached or rejects;
     *     called at once if nothing has to be fetched, and otherwise on that thread
     */
    public void prepare(Executor thread, Consumer<Optional<NoCredentialsException>> then) {
        tokens.ifPresentOrElse(each -> each.prepare(thread, then), () -> then.accept(Optional.empty()));
    }

    /** Whether an attempt can begin without {@link #prepare}. */
    public boolean areReady() {
        return tokens.isEmpty() || tokens.get().current().isPresent();
    }

    /**
     * The headers for one attempt. Only while these credentials {@linkplain #areReady are ready}.
     *
     * @throws NoCredentialsException if the configuration contains none that can be sent: all requests wait
     */
    public List<Map.Entry<String, String>> headersFor(DeliveryRequest request) throws NoCredentialsException {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        authorization().ifPresent(headers::add);
        if (config.webhookPrefix().isPresent()) {
            long now = clock.instant().getEpochSecond();
            String prefix = config.webhookPrefix().get();
            String id = request.idempotencyKey().orElseThrow();
            headers.add(Map.entry(prefix + "timestamp", Long.toString(now)));
            headers.add(Map.entry(prefix + "signature", signature(id, now, request.body())));
            headers.add(Map.entry(prefix + "id", id));
        }
        if (config.hmac().isPresent()) {
            headers.add(Hmac.header(config.hmac().get(), secret(HmacConfig.SECRET), request.body()));
        }
        return headers;
    }

    /** The header with the credentials, without a webhook signature; empty if there are no credentials. */
    private Optional<Map.Entry<String, String>> authorization() throws NoCredentialsException {
        return switch (config.type()) {
            case NONE -> Optional.empty();
            case BASIC -> {
                String pair = secret(CredentialOptions.USER) + ":" + secret(CredentialOptions.PASSWORD);
                yield authorization(
                        "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
            }
            case BEARER -> authorization(BEARER + sendable(CredentialOptions.BEARER_TOKEN));
            case API_KEY -> Optional.of(Map.entry(config.apiKeyName(), sendable(CredentialOptions.API_KEY)));
            case OAUTH2 -> authorization(BEARER + tokens.orElseThrow().current().orElseThrow());
        };
    }

    private static Optional<Map.Entry<String, String>> authorization(String value) {
        return Optional.of(Map.entry("Authorization", value));
    }

    private String secret(String option) throws NoCredentialsException {
        String secret = secrets.get(option);
        if (secret.isEmpty()) {
            throw new NoCredentialsException(
                    option + " is missing; set it in the configuration or in " + CredentialOptions.FILE);
        }
        return secret;
    }

    /** Rejects other characters here, because the HTTP client's exception would contain the secret. */
    private String sendable(String option) throws NoCredentialsException {
        String secret = secret(option);
        if (!SENDABLE.matcher(secret).matches()) {
            throw new NoCredentialsException(
                    option + " has a line break or a non-ASCII character, which HTTP headers can't contain");
        }
        return secret;
    }

    private String signature(String id, long seconds, byte[] body) throws NoCredentialsException {
        String keys = secrets.get(CredentialOptions.WEBHOOK_SECRETS);
        if (keys.isEmpty()) {
            throw new NoCredentialsException(CredentialOptions.WEBHOOK_SECRETS + " is missing; fill in its line in "
                    + CredentialOptions.FILE + ", or remove that line and restart the task");
        }
        try {
            return Hmac.ofWebhook(keys, id, seconds, body);
        } catch (IllegalArgumentException e) {
            throw new NoCredentialsException(CredentialOptions.WEBHOOK_SECRETS + " " + e.getMessage());
        }
    }

    /**
     * Reads the secrets from the configuration again if they were refused since the last call, because a config
     * provider may return new ones. Must be called on the task thread, the only one that may use the task's context.
     */
    public void refreshIfRefused(Supplier<CredentialsConfig> current) {
        secrets.refreshIfRefused(() -> current.get().secrets());
    }

    /**
     * Handles a response whose status may mean that the credentials were refused, such as 401.
     *
     * @param headers the result of {@link #headersFor} for that attempt
     * @return whether the next attempt will have different credentials, so that an immediate retry makes sense
     */
    public boolean refused(int status, List<Map.Entry<String, String>> headers) {
        if (mayRefuseSecret(status)) {
            secrets.refuse();
        }
        if (config.type() == AuthType.OAUTH2) {
            return replacesToken(status, headers);
        }
        if (!mayRefuseSecret(status)) {
            return false;
        }
        try {
            return authorization().filter(header -> !headers.contains(header)).isPresent();
        } catch (NoCredentialsException e) {
            return false;
        }
    }

    /**
     * Discards the token in these headers if the status may mean that it has expired. Returns whether another follows.
     */
    private boolean replacesToken(int status, List<Map.Entry<String, String>> headers) {
        OAuthTokens oauth = tokens.orElseThrow();
        // A token without a stated lifetime is replaced only when it is refused, and some services do that with 403.
        boolean mayHaveExpired = status == FORBIDDEN && !oauth.knowsLifetime();
        if (!mayHaveExpired && !config.renewOn().contains(status)) {
            return false;
        }
        for (Map.Entry<String, String> header : headers) {
            if (header.getKey().equals("Authorization")
                    && !oauth.refused(header.getValue().substring(BEARER.length()))) {
                return false;
            }
        }
        return true;
    }

    /** Many endpoints of webhooks answer a wrong signature with 400. */
    private boolean mayRefuseSecret(int status) {
        boolean signs = config.webhookPrefix().isPresent() || config.hmac().isPresent();
        return status == UNAUTHORIZED || status == FORBIDDEN || (signs && status == BAD_REQUEST);
    }
}
