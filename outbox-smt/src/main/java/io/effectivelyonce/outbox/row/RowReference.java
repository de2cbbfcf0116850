package io.effectivelyonce.outbox.row;

/** Identifies an invalid row, so that users can find it in the database. */
public record RowReference(String table, String eventId) {
    public static final String UNKNOWN_ID = "unknown";
}
