package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.sink.RecordException;

/** Checks that PostgreSQL can store a string unchanged. */
public final class TextValidator {
    private TextValidator() {}

    /**
     * Returns the text if it is valid.
     *
     * @param what describes the text in the message
     * @throws RecordException if PostgreSQL would reject it or store something else
     */
    public static String requireValid(String what, String text) {
        if (text.indexOf(0) >= 0) {
            throw new RecordException(what + " contains the character U+0000, which PostgreSQL can't store");
        }
        if (!Surrogates.arePaired(text)) {
            throw new RecordException(what + " contains half of a surrogate pair, which is not a character and can't"
                    + " be encoded in UTF-8; have the producer write whole characters");
        }
        return text;
    }
}
