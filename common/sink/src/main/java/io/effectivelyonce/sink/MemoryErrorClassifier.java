package io.effectivelyonce.sink;

/** Distinguishes a record that needs more stack or memory than the worker has from a worker whose memory is used up. */
public final class MemoryErrorClassifier {
    /** The garbage collector has just run, so what is free now was free for the record too. */
    private static final int FREE_SHARE = 8;

    private MemoryErrorClassifier() {}

    /**
     * The reason why the record is invalid.
     *
     * @throws OutOfMemoryError if the worker's memory is used up, which has nothing to do with this record
     */
    public static RecordException exception(VirtualMachineError error) {
        if (error instanceof StackOverflowError) {
            return new RecordException(
                    "the record is nested too deeply to be converted; flatten it, or raise the worker's"
                            + " thread stack size (-Xss)");
        }
        if (error instanceof OutOfMemoryError memory && isMemoryUsedUp()) {
            throw memory;
        }
        return new RecordException(
                "converting the record takes more memory than the worker has; check its schema and value for a wrong"
                        + " length or scale, or raise the worker's heap (-Xmx)");
    }

    private static boolean isMemoryUsedUp() {
        Runtime runtime = Runtime.getRuntime();
        long free = runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
        return free < runtime.maxMemory() / FREE_SHARE;
    }
}
