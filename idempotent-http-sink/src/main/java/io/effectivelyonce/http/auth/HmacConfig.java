package io.effectivelyonce.http.auth;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * How the body is signed for endpoints that expect its HMAC in a header.
 *
 * @param algorithm the algorithm's Java name
 * @param prefix the text before the signature
 */
public record HmacConfig(String header, String algorithm, String prefix, boolean base64) {
    public static final String SECRET = "hmac.secret";
    static final String HEADER = "hmac.header";
    static final String PREFIX = "hmac.prefix";
    private static final String ALGORITHM = "hmac.algorithm";
    private static final String ENCODING = "hmac.encoding";

    static void define(OptionGroup group) {
        group.text(
                        HEADER,
                        Importance.LOW,
                        "The header for an HMAC of the body, such as X-Hub-Signature-256. If empty, no HMAC is sent.")
                .password(SECRET, Importance.LOW, "The HMAC key, as a string.")
                .text(
                        PREFIX,
                        Importance.LOW,
                        "The prefix of the HMAC in its header, such as sha256= for X-Hub-Signature-256.")
                .choice(ALGORITHM, List.of("sha256", "sha512", "sha1"), Importance.LOW, "The HMAC hash function.")
                .choice(ENCODING, List.of("hex", "base64"), Importance.LOW, "The encoding of the HMAC in its header.");
    }

    static Optional<HmacConfig> of(OptionValues values) {
        return values.optional(HEADER)
                .map(header -> new HmacConfig(
                        header,
                        "Hmac" + values.text(ALGORITHM).toUpperCase(Locale.ROOT),
                        values.text(PREFIX),
                        values.is(ENCODING, "base64")));
    }
}
