package io.effectivelyonce.benchmarks.jdbc;

import java.util.Map;

/**
 * The result of one run of a candidate.
 *
 * @param others further figures, by the title of their table in the report
 */
record Measurement(double eventsPerSecond, Map<String, Double> others) {}
