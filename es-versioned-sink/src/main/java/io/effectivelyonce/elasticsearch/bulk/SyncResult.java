package io.effectivelyonce.elasticsearch.bulk;

import java.util.Map;

/** Whether a shard has synced its translog to disk. */
sealed interface SyncResult {

    /**
     * The translog is on disk up to the operation that was sent for this purpose.
     *
     * @param primaryTerm increases whenever the shard gets a new primary, even if that is the same node after a restart
     * @param sequenceNumber the operation's sequence number; all earlier operations on the primary have a lower one
     * @param copies how many copies have the operation
     */
    record Synced(long primaryTerm, long sequenceNumber, int copies) implements SyncResult {}

    /**
     * The server rejects the operation, for instance because this user may write but not delete. Or the index has no
     * sequence numbers, and returns a negative number, which every replica would seem to have reached.
     */
    record Refused() implements SyncResult {}

    /** The server can't process the operation at the moment. */
    record Unavailable(String reason) implements SyncResult {}

    /** Parses the result of one operation of a bulk request. */
    static SyncResult of(Object item) {
        if (item instanceof Map<?, ?> actions
                && actions.get("delete") instanceof Map<?, ?> done
                && done.get("_primary_term") instanceof Number primaryTerm
                && done.get("_seq_no") instanceof Number sequenceNumber
                && sequenceNumber.longValue() >= 0
                && done.get("_shards") instanceof Map<?, ?> shards
                && shards.get("successful") instanceof Number copies) {
            return new Synced(primaryTerm.longValue(), sequenceNumber.longValue(), copies.intValue());
        }
        return new Refused();
    }
}
