package io.effectivelyonce.core;

/**
 * Finds unpaired surrogates. Half of a surrogate pair is a {@code char} but not a character, so Java encodes it in
 * UTF-8 as a question mark.
 */
public final class Surrogates {
    private Surrogates() {}

    /** Returns whether all surrogates in the text are in pairs. */
    public static boolean arePaired(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1))) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }
}
