package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.httpcommon.HeaderSyntax;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Additional headers for the token server. */
final class TokenHeaders {
    /** The HTTP client sets these headers itself, and fails at a request that has them. */
    private static final Set<String> RESERVED = Set.of("content-length", "transfer-encoding");

    private TokenHeaders() {}

    /**
     * Parses the headers.
     *
     * @throws IllegalArgumentException if one can't be sent; the message doesn't repeat its value
     */
    static List<Map.Entry<String, String>> parse(String headers, String separator) {
        List<Map.Entry<String, String>> parsed = new ArrayList<>();
        for (String header : headers.split(Pattern.quote(separator), -1)) {
            if (header.isBlank()) {
                continue;
            }
            String[] parts = header.split(":", 2);
            if (parts.length < 2 || !HeaderSyntax.isName(parts[0].trim()) || !HeaderSyntax.isValue(parts[1].trim())) {
                throw new IllegalArgumentException("has a header that can't be sent; write them as in X-Tenant:shop"
                        + separator + "Accept:application/json, in ASCII");
            }
            String name = parts[0].trim();
            if (RESERVED.contains(name.toLowerCase(Locale.ROOT)) || isRestrictedByJvm(name)) {
                throw new IllegalArgumentException(
                        "has the header " + name + ", which only the connector itself can set; remove it");
            }
            parsed.add(Map.entry(name, parts[1].trim()));
        }
        return parsed;
    }

    /** The JDK refuses headers such as Host, unless {@code jdk.httpclient.allowRestrictedHeaders} names them. */
    private static boolean isRestrictedByJvm(String name) {
        try {
            HttpRequest.newBuilder().header(name, "any");
            return false;
        } catch (IllegalArgumentException e) {
            return true;
        }
    }
}
