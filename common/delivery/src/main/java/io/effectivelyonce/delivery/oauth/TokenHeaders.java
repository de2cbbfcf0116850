package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.httpcommon.HeaderSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Additional headers for the token server. */
final class TokenHeaders {
    private TokenHeaders() {}

    /**
     * Parses the headers.
     *
     * @throws IllegalArgumentException if one can't be sent; the message doesn't repeat it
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
            parsed.add(Map.entry(parts[0].trim(), parts[1].trim()));
        }
        return parsed;
    }
}
