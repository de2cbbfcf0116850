package io.effectivelyonce.benchmarks.es;

/** A program that writes the documents to the index. */
interface Candidate {
    /** The name in the report. */
    String name();

    /** Writes all documents once, and measures the speed. */
    Throughput run(BenchmarkEnvironment environment, int round) throws Exception;
}
