package io.effectivelyonce.httpcommon;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Recognises the response to a missing or invalid client certificate. Most servers end the TLS handshake instead, but
 * nginx completes it and responds with status 400, as if the request were at fault.
 */
public final class CertificateRejection {
    private static final Pattern NGINX_PAGE =
            Pattern.compile("<title>400 (No required SSL certificate was sent|The SSL certificate error)");

    private CertificateRejection() {}

    /** Returns whether a response rejects the client's certificate. It asks for the body only if the status fits. */
    public static boolean matches(int status, Supplier<String> body) {
        return status == 400 && NGINX_PAGE.matcher(body.get()).find();
    }

    /** Returns whether a response rejects the client's certificate. */
    public static boolean matches(int status, byte[] body) {
        return matches(status, () -> new String(body, StandardCharsets.UTF_8));
    }
}
