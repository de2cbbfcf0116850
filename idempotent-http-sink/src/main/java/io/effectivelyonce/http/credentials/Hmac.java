package io.effectivelyonce.http.credentials;

import io.effectivelyonce.http.auth.HmacConfig;
import io.effectivelyonce.http.auth.WebhookSecrets;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes signatures with a shared secret. */
final class Hmac {
    private Hmac() {}

    /** The header with the signature of a body. */
    static Map.Entry<String, String> header(HmacConfig config, String secret, byte[] body) {
        byte[] signature = of(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), config.algorithm()), body);
        String text = config.base64()
                ? Base64.getEncoder().encodeToString(signature)
                : HexFormat.of().formatHex(signature);
        return Map.entry(config.header(), config.prefix() + text);
    }

    /**
     * The signatures of Standard Webhooks 1.0, version {@code v1}: HMAC-SHA256 over ID, time and body.
     *
     * @param secrets separated by commas; there is a signature for each, so an endpoint needs only one of them
     * @throws IllegalArgumentException if one isn't base64; the message doesn't repeat it
     */
    static String ofWebhook(String secrets, String id, long seconds, byte[] body) {
        byte[] before = (id + "." + seconds + ".").getBytes(StandardCharsets.UTF_8);
        return WebhookSecrets.parse(secrets).stream()
                .map(secret -> of(new SecretKeySpec(secret, "HmacSHA256"), before, body))
                .map(signature -> "v1," + Base64.getEncoder().encodeToString(signature))
                .collect(Collectors.joining(" "));
    }

    private static byte[] of(SecretKeySpec secret, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(secret.getAlgorithm());
            mac.init(secret);
            for (byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + secret.getAlgorithm(), e);
        }
    }
}
