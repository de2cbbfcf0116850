package io.effectivelyonce.endtoend;

/** Receives the progress of a run. */
interface ProgressListener {
    /** Reports an event that users want to see, such as a fault. */
    void tell(String event);

    /** Reports the number of orders that have an invoice. */
    void progress(long invoiced);
}
