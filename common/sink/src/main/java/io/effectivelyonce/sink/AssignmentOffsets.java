package io.effectivelyonce.sink;

/**
 * The task's progress in a partition assignment, for a writer that stores offsets itself.
 *
 * @param begin where the assignment began: its first delivered record, or the consumer's position before there is one
 * @param safe the offset below which every record has its outcome
 * @param held the lowest offset that waits for something other than the writer, such as the dead letter report of a
 *     record that could not be converted; {@code next} if there is none
 * @param next the offset after the last record that was delivered, or that was dropped before it reached the task
 * @param read how far the task has read below {@code held}
 */
public record AssignmentOffsets(long begin, long safe, long held, long next, ReadPosition read) {

    /** Creates the offsets of an assignment that has had no record with a timestamp. */
    public AssignmentOffsets(long begin, long safe, long held, long next) {
        this(begin, safe, held, next, ReadPosition.NONE);
    }
}
