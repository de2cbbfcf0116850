package io.effectivelyonce.http.auth;

import io.effectivelyonce.httpcommon.StatusCodes;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * How tokens are fetched with client credentials.
 *
 * @param scope the scope to request; empty for none
 * @param inBody whether the id and secret are sent in the body instead of a header
 * @param raw whether the header contains them unchanged instead of form-encoded
 * @param fields additional fields of the request, encoded; empty if there are none
 * @param headers additional headers of the request
 * @param property the field of the response with the token
 * @param renewOn statuses of the receiver that mean that the token has expired
 */
public record OAuthConfig(
        URI url,
        String scope,
        boolean inBody,
        boolean raw,
        String fields,
        List<Map.Entry<String, String>> headers,
        String property,
        StatusCodes renewOn) {

    /** Doesn't show what may be secret. */
    @Override
    public String toString() {
        return "tokens from " + url.getHost();
    }
}
