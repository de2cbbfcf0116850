package io.effectivelyonce.jdbc.holds;

import io.effectivelyonce.sink.inspect.HeldKey;
import java.util.Optional;

/**
 * A row of the table of held records.
 *
 * @param position orders the rows of a key, whatever their partitions
 * @param eventId empty if the record has no valid ID
 * @param reported whether the record is known to have reached the dead letter queue (DLQ) as a waiting record
 * @param heldAt when the row was added, in milliseconds since 1970
 */
public record HeldRow(
        HeldKey key,
        long position,
        int partition,
        long offset,
        Optional<String> eventId,
        State state,
        boolean reported,
        long heldAt) {

    /** A row only moves to a later state. */
    public enum State {
        /** The record follows an earlier one of its key, and was never tried. */
        WAITING,
        /** The record was tried and rejected. */
        REJECTED,
        /** The record was repaired or dismissed without a claim. The row stays, so that a replay holds nothing. */
        CLOSED
    }

    public boolean isOpen() {
        return state != State.CLOSED;
    }

    /** Returns the record's topic, partition and offset, as the CLI's option {@code --record} takes them. */
    public String coordinates() {
        return key.topic() + ":" + partition + ":" + offset;
    }
}
