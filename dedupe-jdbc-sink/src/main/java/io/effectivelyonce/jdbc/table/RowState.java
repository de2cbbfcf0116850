package io.effectivelyonce.jdbc.table;

import java.util.OptionalLong;

/**
 * The state of a row before a transaction changes it.
 *
 * @param key identifies the row within its table, even if the text of equal keys differs
 * @param exists whether the row exists, and is therefore locked
 * @param version its version; empty if it has none
 * @param deleted the version with which it was last deleted; empty if unknown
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

    /** The version that a change must exceed; empty if it may have any. */
    OptionalLong floor() {
        if (version.isEmpty() || deleted.isEmpty()) {
            return version.isPresent() ? version : deleted;
        }
        return OptionalLong.of(Math.max(version.getAsLong(), deleted.getAsLong()));
    }
}
