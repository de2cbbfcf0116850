package io.effectivelyonce.delivery.template;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.sink.RecordException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Encodes values for a URL or a form, so that none of their characters has a special meaning. */
public final class PercentEncoding {
    private PercentEncoding() {}

    /** For a segment of a path or a value of a query: only letters, digits and {@code -._~} stay unchanged. */
    public static String ofUrl(String value) {
        return ofForm(value).replace("+", "%20").replace("*", "%2A").replace("%7E", "~");
    }

    /** For {@code application/x-www-form-urlencoded}, where a space becomes a plus sign. */
    public static String ofForm(String value) {
        if (!Surrogates.arePaired(value)) {
            throw new RecordException("a string in it has half of a surrogate pair, which can't be sent as UTF-8");
        }
        LimitedText.check(value.chars().mapToLong(PercentEncoding::maxBytes).sum());
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Each byte of UTF-8 can become three characters. */
    private static int maxBytes(int character) {
        if (character >= 0x80) {
            return character < 0x800 ? 6 : 9;
        }
        return Character.isLetterOrDigit(character) ? 1 : 3;
    }
}
