package io.effectivelyonce.http.credentials;

import io.effectivelyonce.http.auth.WebhookSecrets;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;

/** Signatures of Standard Webhooks 1.0, version {@code v1}: HMAC-SHA256 over id, time and body. */
public final class WebhookSignature {
    private static final String ALGORITHM = "HmacSHA256";

    private final List<SecretKeySpec> secrets;

    private WebhookSignature(List<SecretKeySpec> secrets) {
        this.secrets = secrets;
    }

    /**
     * Reads the secrets.
     *
     * @param secrets separated by commas; there is a signature for each, so a receiver needs only one of them
     * @throws IllegalArgumentException if one isn't base64; the message doesn't repeat it
     */
    public static WebhookSignature of(String secrets) {
        return new WebhookSignature(WebhookSecrets.parse(secrets).stream()
                .map(secret -> new SecretKeySpec(secret, ALGORITHM))
                .toList());
    }

    /** The value of the header, with one signature for each secret. */
    String of(String id, long seconds, byte[] body) {
        byte[] before = (id + "." + seconds + ".").getBytes(StandardCharsets.UTF_8);
        return secrets.stream()
                .map(secret -> "v1," + Base64.getEncoder().encodeToString(Hmac.of(secret, before, body)))
                .collect(Collectors.joining(" "));
    }
}
