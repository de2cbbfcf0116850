package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.delivery.oauth.OAuthTokens.Token;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.CertificateRejection;
import io.effectivelyonce.httpcommon.HttpResult;
import io.effectivelyonce.httpcommon.StatusCodes;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches a token with client credentials (RFC 6749, section 4.4), or with the grant that the additional fields
 * specify, such as a refresh token (section 6). Messages contain only the status of the token server's response and a
 * standard error code, never any other part of the body.
 */
final class TokenRequest implements OAuthTokens.Server {
    /** Much larger than any response with a token. */
    private static final long MAX_RESPONSE_BYTES = 256L * 1024;

    private static final int OK = 200;
    private static final int PROXY_UNAUTHORIZED = 407;
    static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final StatusCodes WRONG_ADDRESS = StatusCodes.parse("300-399,404,405");

    private static final String CHECK_CLIENT = "check " + OAuthOptions.CLIENT_ID + " and " + OAuthOptions.CLIENT_SECRET;
    private static final String ALLOW_GRANT =
            "allow this client its grant on the token server; the grant is client_credentials unless "
                    + OAuthOptions.FIELDS + " has a grant_type";

    /** The errors of RFC 6749, section 5.2. Other text of a response may contain a secret. */
    private static final Map<String, String> FIXES = Map.of(
            "invalid_client", CHECK_CLIENT + ", and " + OAuthOptions.AUTH_MODE,
            "invalid_grant",
                    "if " + OAuthOptions.FIELDS
                            + " has a refresh token, replace it, because it may be expired, revoked or used up. If the"
                            + " token server rotates refresh tokens, first turn that off for this client, because"
                            + " validation and every task use the same token. Without a refresh token, "
                            + CHECK_CLIENT,
            "invalid_scope", "check " + OAuthOptions.SCOPE,
            "invalid_request",
                    "check " + OAuthOptions.SCOPE + ", and put other fields that it requires into "
                            + OAuthOptions.FIELDS,
            "unauthorized_client", CHECK_CLIENT + ", and " + ALLOW_GRANT,
            "unsupported_grant_type", ALLOW_GRANT);

    /** A month, in seconds. A token that is valid for longer is replaced anyway. */
    private static final BigDecimal MAX_LIFE = BigDecimal.valueOf(30L * 86_400);

    private final OAuthConfig config;
    private final Secrets secrets;
    private final AsyncSender sender;

    TokenRequest(OAuthConfig config, Secrets secrets, AsyncSender sender) {
        this.config = config;
        this.secrets = secrets;
        this.sender = sender;
    }

    @Override
    public CompletableFuture<HttpResult> request() {
        return sender.sendAsync(newRequest(), MAX_RESPONSE_BYTES);
    }

    @Override
    public Token read(HttpResult result) throws NoCredentialsException {
        if (result instanceof HttpResult.NoResponse none) {
            throw new NoCredentialsException(
                    "the token server (" + OAuthOptions.TOKEN_URL + ") doesn't respond: " + none.message(),
                    WaitCause.UNAVAILABLE);
        }
        HttpResult.Response response = (HttpResult.Response) result;
        if (response.status() != OK) {
            secrets.refuse();
            throw new NoCredentialsException(
                    "the token server (" + OAuthOptions.TOKEN_URL + ") responds with status " + response.status()
                            + explanation(response),
                    isBusy(response) ? WaitCause.UNAVAILABLE : WaitCause.CREDENTIALS,
                    response.status());
        }
        return token(response.body());
    }

    private static String explanation(HttpResult.Response response) {
        if (response.status() == PROXY_UNAUTHORIZED) {
            return "; check the proxy's user and password";
        }
        if (isBusy(response)) {
            return "; it is busy or failing, so see its log if this persists";
        }
        if (CertificateRejection.matches(response.status(), response.body())) {
            return "; it requires a client certificate that it trusts, so check the option that ends in"
                    + " ssl.keystore.location";
        }
        String error = errorIn(response.body());
        if (FIXES.containsKey(error)) {
            return " and the error " + error + "; " + FIXES.get(error);
        }
        return WRONG_ADDRESS.contains(response.status())
                ? "; check the address"
                : "; " + CHECK_CLIENT + ", and put other fields that it requires, such as audience, into "
                        + OAuthOptions.FIELDS;
    }

    private static boolean isBusy(HttpResult.Response response) {
        return response.status() == TOO_MANY_REQUESTS || response.status() >= SERVER_ERROR;
    }

    private static String errorIn(byte[] body) {
        try {
            return String.valueOf(JsonObjects.object(body).get("error"));
        } catch (IOException e) {
            return "";
        }
    }

    private HttpRequest newRequest() {
        String id = secrets.get(OAuthOptions.CLIENT_ID);
        String secret = secrets.get(OAuthOptions.CLIENT_SECRET);
        String fields = secrets.get(OAuthOptions.FIELDS);
        StringJoiner form = new StringJoiner("&");
        if (!("&" + fields).contains("&grant_type=")) {
            form.add("grant_type=client_credentials");
        }
        if (!config.scope().isEmpty()) {
            form.add("scope=" + encode(config.scope()));
        }
        if (config.inBody()) {
            form.add("client_id=" + encode(id));
            form.add("client_secret=" + encode(secret));
        }
        if (!fields.isEmpty()) {
            form.add(fields);
        }
        HttpRequest.Builder request = sender.newRequest(config.url())
                .setHeader("Accept", "application/json")
                .POST(BodyPublishers.ofString(form.toString()));
        config.headers().forEach(header -> request.setHeader(header.getKey(), header.getValue()));
        request.setHeader("Content-Type", "application/x-www-form-urlencoded");
        if (!config.inBody()) {
            String pair = config.raw() ? id + ":" + secret : encode(id) + ":" + encode(secret);
            request.setHeader(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
        }
        return request.build();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private Token token(byte[] body) throws NoCredentialsException {
        Map<String, Object> response;
        try {
            response = JsonObjects.object(body);
        } catch (IOException e) {
            throw new NoCredentialsException("the token server (" + OAuthOptions.TOKEN_URL
                    + ") doesn't respond with a JSON object; check the address");
        }
        if (!(response.get(config.property()) instanceof String token) || !token.matches("[!-~]+")) {
            throw new NoCredentialsException("the token server's response has no token in '" + config.property()
                    + "'; set oauth2.token.property to the field with the token");
        }
        return new Token(token, life(response.get("expires_in")));
    }

    /**
     * Reads {@code expires_in}; empty if the token's lifetime is unknown. Some servers leave the field out, some send a
     * string, and some send a number that isn't positive.
     */
    private static Optional<Duration> life(Object seconds) {
        try {
            BigDecimal life = new BigDecimal(String.valueOf(seconds));
            return life.signum() > 0
                    ? Optional.of(Duration.ofSeconds(life.min(MAX_LIFE).longValue()))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
