package io.effectivelyonce.sink.event;

import java.util.function.LongSupplier;

/**
 * The write of a row or document, which the target drops if it has a higher version.
 *
 * @param rowHash the {@link Fingerprint} of the table or index together with the key
 * @param contents computes the fingerprint of the written data, which takes much longer than that of the key
 */
public record VersionedWrite(long rowHash, long version, LongSupplier contents) {
    /** Returns a hash of the row and the version. */
    public long rowAndVersionHash() {
        return Fingerprint.combine(Fingerprint.combine(rowHash, version), 0);
    }
}
