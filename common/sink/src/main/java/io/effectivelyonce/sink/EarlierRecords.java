package io.effectivelyonce.sink;

import java.util.function.Predicate;

/**
 * Distinguishes a new sink from one that has lost its tables or its index. Neither finds any stored state, but only the
 * second starts after records that it would have written.
 */
public interface EarlierRecords {
    EarlierRecords NONE = topics -> false;

    /**
     * Returns whether Kafka has a record of these topics that lies before the task's start, and that the sink would
     * have written. This method blocks while the task thread reads those records, so only a writer may call it.
     *
     * <p>If the result is true, look for the state again, because another task may have created it meanwhile.
     *
     * @throws InterruptedException if the task is stopped meanwhile
     */
    boolean exist(Predicate<String> topics) throws InterruptedException;

    /**
     * Returns the message for a task that doesn't start over.
     *
     * @param finding says which state is missing
     * @param restore says how to get that state back
     * @param option the option that allows a start without the state
     */
    static String refusal(String finding, String restore, String option) {
        return finding + ", but Kafka has records before the task's start offset that this sink would have written."
                + " If the sink has run before, its state is lost: " + restore + ". Resetting its offsets to anything"
                + " but the beginning can make it start without that state. A sink without it can't deduplicate"
                + " those records, so it can apply their events a second time. To accept that, or if the sink"
                + " is new and should skip those records, add this option until it has written its first record:\n"
                + option + "=true\n";
    }
}
