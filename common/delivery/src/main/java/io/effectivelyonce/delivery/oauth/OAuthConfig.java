package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.core.config.OptionValues;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * How tokens are fetched. The client's credentials and the additional fields are in {@link Secrets}, because they can
 * be replaced while a task runs.
 *
 * @param scope the scope to request; empty for none
 * @param inBody whether the ID and secret are sent in the body instead of a header
 * @param raw whether the header contains them unchanged instead of form-encoded
 * @param headers additional headers of the request
 * @param property the field of the response with the token
 */
public record OAuthConfig(
        URI url, String scope, boolean inBody, boolean raw, List<Map.Entry<String, String>> headers, String property) {

    /** Doesn't show what may be secret. */
    @Override
    public String toString() {
        return "tokens from " + url.getHost();
    }

    public static OAuthConfig of(OptionValues values) {
        return new OAuthConfig(
                URI.create(values.text(OAuthOptions.TOKEN_URL)),
                values.text(OAuthOptions.SCOPE),
                values.is(OAuthOptions.AUTH_MODE, "url"),
                values.getBoolean(OAuthOptions.RAW),
                TokenHeaders.parse(
                        values.text(OAuthOptions.TOKEN_HEADERS), values.text(OAuthOptions.TOKEN_HEADER_SEPARATOR)),
                values.text(OAuthOptions.TOKEN_PROPERTY));
    }
}
