package io.effectivelyonce.outbox.json;

/**
 * Thrown if expanding a document would take too much memory. The message says what was found, and never contains the
 * text.
 */
public final class OversizedExpansionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OversizedExpansionException(String found) {
        super(found, null, false, false);
    }
}
