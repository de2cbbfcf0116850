package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.PrintableText;

/** Identifies an invalid row, so that users can find it in the database. */
public record RowReference(String table, String eventId) {
    public static final String UNKNOWN_ID = "unknown";

    /** Returns the event ID for a line of the log. */
    public String printedId() {
        return PrintableText.of(eventId);
    }
}
