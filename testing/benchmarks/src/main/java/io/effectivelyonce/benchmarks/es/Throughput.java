package io.effectivelyonce.benchmarks.es;

/**
 * The speed at which documents were written to the index, and the processor time for each.
 *
 * @param documentsPerSecond measured from the first result on
 * @param workerMicros processor time of the worker for one document, in microseconds
 * @param serverMicros the same for the node
 */
record Throughput(double documentsPerSecond, double workerMicros, double serverMicros) {

    /** A point in time, and the processor times of worker and node until then, in seconds. */
    record Reading(long nanoTime, double worker, double server) {
        Throughput to(Reading end, long documents) {
            return new Throughput(
                    documents * 1e9 / (end.nanoTime - nanoTime),
                    (end.worker - worker) * 1e6 / documents,
                    (end.server - server) * 1e6 / documents);
        }
    }
}
