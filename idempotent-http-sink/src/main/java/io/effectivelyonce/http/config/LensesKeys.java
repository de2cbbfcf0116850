package io.effectivelyonce.http.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.http.auth.CredentialOptions;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rejects the options of Lenses' HTTP sink, whose templates have a different syntax. Each error states which option to
 * use instead.
 */
final class LensesKeys {
    static final String PREFIX = "connect.http.";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{\\s*([A-Za-z][^{}\\s]*)\\s*}}");

    private static final Map<String, String> OPTIONS = Map.ofEntries(
            Map.entry("method", RequestOptions.METHOD),
            Map.entry("endpoint", RequestOptions.URL),
            Map.entry("request.content", RequestOptions.BODY),
            Map.entry("request.headers", RequestOptions.HEADERS + ", as in A:b|C:d"),
            Map.entry("copy.message.headers", RequestOptions.HEADERS + " with ${header.NAME?} for each header to send"),
            Map.entry("authentication.type", CredentialOptions.TYPE),
            Map.entry("authentication.basic.username", CredentialOptions.USER),
            Map.entry("authentication.basic.password", CredentialOptions.PASSWORD),
            Map.entry("authentication.oauth2.token.url", OAuthOptions.TOKEN_URL),
            Map.entry("authentication.oauth2.client.id", OAuthOptions.CLIENT_ID),
            Map.entry("authentication.oauth2.client.secret", OAuthOptions.CLIENT_SECRET),
            Map.entry("authentication.oauth2.token.property", OAuthOptions.TOKEN_PROPERTY),
            Map.entry("authentication.oauth2.client.scope", OAuthOptions.SCOPE),
            Map.entry("authentication.oauth2.client.headers", OAuthOptions.TOKEN_HEADERS),
            Map.entry(
                    "connection.timeout.ms",
                    EndpointOptions.CONNECT_TIMEOUT + " and " + EndpointOptions.REQUEST_TIMEOUT),
            Map.entry("retries.max.timeout.ms", RetryConfig.TIMEOUT),
            Map.entry("retries.on.status.codes", RetryOptions.RETRY),
            Map.entry("retry.fixed.interval.ms", RetryConfig.BACKOFF),
            Map.entry("null.payload.handler", RequestOptions.ON_NULL));

    private LensesKeys() {}

    static Optional<String> problem(String key, Map<String, String> props) {
        String name = key.substring(PREFIX.length());
        String instead = name.startsWith("ssl.")
                ? "use https." + name
                : OPTIONS.containsKey(name) ? "use " + OPTIONS.get(name) : "there is no such option here; remove it";
        return Optional.of("is an option of another connector; " + instead + placeholders(props.get(key)));
    }

    /** Shows how this connector writes the placeholders of a template. */
    private static String placeholders(String template) {
        String pairs = PLACEHOLDER
                .matcher(template)
                .results()
                .map(found -> found.group() + " is ${" + found.group(1) + "}")
                .distinct()
                .collect(Collectors.joining(", "));
        return pairs.isEmpty() ? "" : " (" + pairs + ")";
    }
}
