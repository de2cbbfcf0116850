package io.effectivelyonce.jdbc.offsets;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What one assignment has learnt about its partition's {@link StoredCheckpoint}. {@link TopicChangeRecovery} acts on
 * it.
 */
final class CheckpointState {

    /** The rows as the last transaction has found them. */
    Optional<StoredCheckpoint> found = Optional.empty();

    /** Whether two transactions have found different offsets, so that a restore may have come in between. */
    boolean storedOffsetChanged;

    /**
     * The task stores no new checkpoint up to this offset, so that a checkpoint which it has contradicted remains as
     * evidence.
     */
    long keptUpTo = -1;

    /** Whether the assignment has replaced the offsets of another topic of the same name. */
    boolean rowsLowered;

    /** The time of the first empty poll since the partition's last record, in nanoseconds. */
    OptionalLong idleSince = OptionalLong.empty();

    void recordFound(StoredCheckpoint now) {
        storedOffsetChanged |= found.isPresent() && !found.get().offset().equals(now.offset());
        found = Optional.of(now);
    }
}
