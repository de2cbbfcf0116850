package io.effectivelyonce.http.auth;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** Parses the secrets of webhook signatures. */
public final class WebhookSecrets {
    private static final String PREFIX = "whsec_";

    private WebhookSecrets() {}

    /**
     * Decodes the secrets from base64.
     *
     * @param secrets separated by commas
     * @throws IllegalArgumentException if one isn't base64; the message doesn't repeat it
     */
    public static List<byte[]> parse(String secrets) {
        return Arrays.stream(secrets.split(",", -1)).map(WebhookSecrets::key).toList();
    }

    private static byte[] key(String secret) {
        String text = secret.trim();
        byte[] key;
        try {
            key = Base64.getDecoder().decode(text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "contains a secret that is not valid base64; write it as the endpoint shows it, with"
                            + " whsec_ at the start");
        }
        if (key.length == 0) {
            throw new IllegalArgumentException("contains an empty secret; separate secrets with single commas");
        }
        return key;
    }
}
