package io.effectivelyonce.sink;

import java.util.regex.Pattern;

/** Distinguishes a record that needs more stack or memory than the worker has from a worker whose memory is used up. */
public final class MemoryErrorClassifier {
    /**
     * Memory counts as used up if less than the heap size divided by this number is free. The garbage collector has
     * just run after the error, so the memory that is free now was also available to the record.
     */
    private static final int FREE_SHARE = 2;

    /** The JVM's messages about an array or string that no heap could hold contain one of these words. */
    private static final Pattern IMPOSSIBLE_SIZE = Pattern.compile("size|length");

    private MemoryErrorClassifier() {}

    /**
     * Returns the exception that rejects the record whose conversion has caused the error.
     *
     * @throws OutOfMemoryError if the worker's memory is used up, which has nothing to do with this record
     */
    public static RecordException exception(VirtualMachineError error) {
        if (error instanceof StackOverflowError) {
            return new RecordException(
                    "the record is nested too deeply to be converted; flatten it, or raise the worker's"
                            + " thread stack size (-Xss)");
        }
        if (error instanceof OutOfMemoryError memory && !isCausedByRecord(memory)) {
            throw memory;
        }
        return new RecordException(
                "converting the record requires more memory than the worker has; check its schema and value for a"
                        + " wrong length or scale, or raise the worker's heap (-Xmx)");
    }

    /** A lack of other memory than the heap, such as that for classes, is never the fault of a record. */
    private static boolean isCausedByRecord(OutOfMemoryError error) {
        String message = String.valueOf(error.getMessage());
        return message.contains("heap space")
                ? !isMemoryUsedUp()
                : IMPOSSIBLE_SIZE.matcher(message).find();
    }

    private static boolean isMemoryUsedUp() {
        Runtime runtime = Runtime.getRuntime();
        long free = runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
        return free < runtime.maxMemory() / FREE_SHARE;
    }
}
