package io.effectivelyonce.outbox.json;

import io.effectivelyonce.core.Surrogates;

/** Thrown if a string can't be converted from JSON. The message states the reason and never contains the string. */
public final class UnusableJsonException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnusableJsonException(String message) {
        super(message, null, false, false);
    }

    /** Returns decoded text if it has no half of a surrogate pair, which JSON can escape but no converter can write. */
    static String requireWhole(String text) {
        if (!Surrogates.arePaired(text)) {
            throw new UnusableJsonException("a string with half of a surrogate pair");
        }
        return text;
    }
}
