package io.effectivelyonce.jdbc.mysql.value;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;

/**
 * Compares keys such as UUIDs and order numbers without asking the server for their weights. The keys may only have
 * hyphens, digits and the letters of ASCII.
 */
public final class AsciiKeys {
    /**
     * These collations put the hyphen before the digits, and those before the 26 letters, whose case they ignore.
     * Others don't: Turkish tells {@code I} from {@code i}, and Czech takes {@code ch} for one letter.
     */
    public static final Set<String> COLLATIONS = Set.of(
            "ascii_general_ci",
            "latin1_swedish_ci",
            "utf8mb3_general_ci",
            "utf8mb3_unicode_ci",
            "utf8mb4_general_ci",
            "utf8mb4_unicode_ci",
            "utf8mb4_0900_ai_ci",
            "utf8mb4_uca1400_ai_ci");

    private AsciiKeys() {}

    /** Returns whether the collation compares and sorts these keys as Java does their {@link #normalized} forms. */
    public static boolean canCompare(Collection<String> keys, String collation) {
        return COLLATIONS.contains(collation) && keys.stream().allMatch(AsciiKeys::isPlain);
    }

    public static String normalized(String key) {
        return key.toLowerCase(Locale.ROOT);
    }

    private static boolean isPlain(String key) {
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            if (c != '-' && !(c <= 'z' && Character.isLetterOrDigit(c))) {
                return false;
            }
        }
        return true;
    }
}
