package io.effectivelyonce.outbox.row;

/** The behaviour if a column with a configured placement is missing from the table. */
public enum MissingColumnBehavior {
    /** The row is invalid. */
    ERROR,
    /** The event is sent without it. */
    IGNORE;

    /**
     * Whether the column is used for this row. A missing column that isn't ignored makes the row invalid when it is
     * read.
     */
    public boolean takes(OutboxRow row, ColumnPlacement placement) {
        return this == ERROR || row.has(placement.column());
    }
}
