package io.effectivelyonce.sink.inspect;

/** What the version of a row shows about a record for that row. */
public sealed interface RowVersion {
    /** The row, or its remembered delete, has this version, which makes the record stale. */
    record Higher(long version) implements RowVersion {}

    /**
     * The row's version is null or negative, which no record's is, so it doesn't show whether the record was written.
     */
    record Cleared() implements RowVersion {}

    /** Nothing shows that the record is stale. */
    record NotHigher() implements RowVersion {}
}
