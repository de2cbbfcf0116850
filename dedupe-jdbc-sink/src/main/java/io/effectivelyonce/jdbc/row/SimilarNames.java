package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.core.config.Misspellings;
import java.util.Locale;

/** Compares the names of fields and columns, to find different spellings of the same name. */
public final class SimilarNames {
    /** Shorter words, such as name and game, often differ in only one letter. */
    private static final int MIN_MISSPELT_LENGTH = 5;

    private SimilarNames() {}

    /** Returns whether two names are equal but for their case and separators, as firstName and first_name are. */
    public static boolean differInStyle(String one, String other) {
        return plain(one).equals(plain(other));
    }

    /** Returns whether two names differ only in their style, or also by one mistyped letter. */
    static boolean areSimilar(String one, String other) {
        String first = plain(one);
        String second = plain(other);
        return first.equals(second)
                || (Math.min(first.length(), second.length()) >= MIN_MISSPELT_LENGTH
                        && Math.abs(first.length() - second.length()) <= 1
                        && digits(first).equals(digits(second))
                        && Misspellings.distance(first, second) == 1);
    }

    private static String plain(String name) {
        return name.replace("_", "").replace("-", "").replace(" ", "").toLowerCase(Locale.ROOT);
    }

    private static String digits(String name) {
        return name.replaceAll("\\D", "");
    }
}
