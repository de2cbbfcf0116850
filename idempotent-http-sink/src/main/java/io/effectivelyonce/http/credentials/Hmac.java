package io.effectivelyonce.http.credentials;

import io.effectivelyonce.http.auth.HmacConfig;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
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

    static byte[] of(SecretKeySpec secret, byte[]... parts) {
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
