package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;

/** The outcome of one operation in a bulk request. */
sealed interface ItemResult {

    /**
     * The operation is done.
     *
     * @param existingVersion the version that the index has instead; empty if there is none or the response doesn't
     *     contain it
     */
    record Completed(Outcome outcome, String existingVersion) implements ItemResult {}

    /**
     * The index already has this version, or perhaps a newer one, but may still lose it if a node fails.
     *
     * @param completed the result once the document can't be lost
     * @param shard the shard with the document; its number is empty if the response doesn't contain it
     */
    record Unsynced(Completed completed, Shard shard) implements ItemResult {}

    /** The record is invalid. */
    record Invalid(RecordException error) implements ItemResult {}

    /** The server failed, perhaps because of the record: retry a limited number of times. */
    record ServerError(String reason) implements ItemResult {}

    /**
     * The server can't process the operation at the moment: retry later.
     *
     * @param wholeIndex whether the index, or a shard of it, doesn't accept writes, while other indices may
     */
    record Unavailable(String reason, boolean wholeIndex) implements ItemResult {}

    /**
     * The configuration of the index or the connector is wrong. If writes have succeeded before, the index is
     * unavailable instead.
     */
    record Misconfigured(String message) implements ItemResult {}
}
