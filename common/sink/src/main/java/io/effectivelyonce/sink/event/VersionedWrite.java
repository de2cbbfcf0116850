package io.effectivelyonce.sink.event;

import java.util.function.LongSupplier;

/**
 * The write of a row or document, which the target drops if it has a higher version.
 *
 * @param rowHash the {@link Fingerprint} of the table or index together with the key
 * @param deletes whether it deletes the row or document
 * @param contents computes the fingerprint of the written data, which takes much longer than that of the key
 */
public record VersionedWrite(long rowHash, long version, boolean deletes, LongSupplier contents) {
    public VersionedWrite(long rowHash, long version, LongSupplier contents) {
        this(rowHash, version, /* deletes= */ false, contents);
    }

    /** Returns the highest version of the writes that this one makes stale. A delete includes its own version. */
    public long supersedesUpTo() {
        return deletes ? version : version - 1;
    }

    /**
     * Returns a hash of the row and the version. A delete has a hash of its own, because it may share its version with
     * the last update.
     */
    public long rowAndVersionHash() {
        return Fingerprint.combine(Fingerprint.combine(rowHash, version), deletes ? 1 : 0);
    }
}
