package io.effectivelyonce.jdbc.table;

import java.util.OptionalLong;

/**
 * The state of a row before a transaction changes it.
 *
 * @param rowNumber a number that is the same for all changes of one row in the batch, even if they spell the key
 *     differently
 * @param exists whether the row exists; only an existing row can be locked
 * @param marked whether the row is marked as deleted by a soft delete
 * @param version the value of the row's version column; empty if it has none
 * @param deletedVersion the version with which the row was last deleted; empty if none is stored
 */
public record RowState(
        long rowNumber, boolean exists, boolean marked, OptionalLong version, OptionalLong deletedVersion) {
    public RowState(long rowNumber, boolean exists, OptionalLong version, OptionalLong deletedVersion) {
        this(rowNumber, exists, /* marked= */ false, version, deletedVersion);
    }

    RowState deletedAt(long version) {
        return new RowState(rowNumber, exists, marked, this.version, OptionalLong.of(version));
    }

    RowState written(OptionalLong newVersion, boolean asDeleted) {
        return new RowState(rowNumber, true, asDeleted, newVersion, deletedVersion);
    }

    /** Returns whether the row exists, and isn't marked as deleted. */
    boolean isLive() {
        return exists && !marked;
    }

    RowState gone(OptionalLong atVersion) {
        return new RowState(rowNumber, false, OptionalLong.empty(), atVersion.isPresent() ? atVersion : deletedVersion);
    }

    /** Returns whether the row is missing, and the version of its deletion is stored. */
    boolean isDeleted() {
        return !exists && deletedVersion.isPresent();
    }

    /** Returns the version that a write must exceed to be applied, or empty if any version is accepted. */
    OptionalLong highestVersion() {
        if (version.isEmpty() || deletedVersion.isEmpty()) {
            return version.isPresent() ? version : deletedVersion;
        }
        return OptionalLong.of(Math.max(version.getAsLong(), deletedVersion.getAsLong()));
    }
}
