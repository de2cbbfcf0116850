package io.effectivelyonce.sink.inspect;

/** The conclusion that a row's version allows about a record for that row. */
public sealed interface RowVersion {
    /** The row, or its remembered delete, has this version, which makes the record stale. */
    record Higher(long version) implements RowVersion {}

    /**
     * The row's version is null or negative, which no record's is, so it doesn't show whether the record was written.
     */
    record Cleared() implements RowVersion {}

    /**
     * The row doesn't exist, and no version of a delete is stored, so another sink may have deleted it after the
     * record. Only a sink that deletes rows finds this, and only for a record that would insert the row.
     */
    record MayBeDeleted() implements RowVersion {}

    /** Nothing shows that the record is stale. */
    record NotHigher() implements RowVersion {}
}
