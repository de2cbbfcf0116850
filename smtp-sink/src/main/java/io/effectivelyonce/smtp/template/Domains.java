package io.effectivelyonce.smtp.template;

import java.net.IDN;
import java.text.Normalizer;
import java.util.Locale;

/** Converts internationalised domain names to ASCII. */
final class Domains {
    private static final int MAX_LENGTH = 255;

    private Domains() {}

    /**
     * Returns the domain as Punycode if that decodes to the same domain, and unchanged otherwise. The JDK follows the
     * rules of 2003, which turn straße.example into strasse.example, and that domain may have another owner.
     */
    static String toAsciiIfSafe(String domain) {
        if (HeaderText.isAscii(domain) || domain.length() > MAX_LENGTH) {
            return domain;
        }
        try {
            String normalized = Normalizer.normalize(domain.toLowerCase(Locale.ROOT), Normalizer.Form.NFC);
            String ascii = IDN.toASCII(normalized, IDN.USE_STD3_ASCII_RULES);
            return IDN.toUnicode(ascii).equals(normalized) ? ascii : domain;
        } catch (IllegalArgumentException e) {
            return domain;
        }
    }
}
