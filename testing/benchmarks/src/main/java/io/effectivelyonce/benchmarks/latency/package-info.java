/** Measures the time from an event's commit to its effect, and the share of the sinks. */
package io.effectivelyonce.benchmarks.latency;
