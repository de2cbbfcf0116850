package io.effectivelyonce.jdbc.table;

import java.util.OptionalLong;

/**
 * The state of a row before a transaction changes it.
 *
 * @param key a number that is the same for all changes of one row in the batch, even if they spell the key differently
 * @param exists whether the row exists; only an existing row can be locked
 * @param version the value of the row's version column; empty if it has none
 * @param deleted the version with which the row was last deleted; empty if none is stored
 */
public record RowState(long key, boolean exists, OptionalLong version, OptionalLong deleted) {

    RowState deletedAt(long version) {
        return new RowState(key, exists, this.version, OptionalLong.of(version));
    }

    public RowState written(OptionalLong newVersion) {
        return new RowState(key, true, newVersion, deleted);
    }

    RowState gone(OptionalLong atVersion) {
        return new RowState(key, false, OptionalLong.empty(), atVersion.isPresent() ? atVersion : deleted);
    }

    /** Returns the version that a change must exceed to be applied, or empty if any version is accepted. */
    OptionalLong floor() {
        if (version.isEmpty() || deleted.isEmpty()) {
            return version.isPresent() ? version : deleted;
        }
        return OptionalLong.of(Math.max(version.getAsLong(), deleted.getAsLong()));
    }
}
