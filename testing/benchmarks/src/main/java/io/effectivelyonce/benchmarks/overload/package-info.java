/** Measures how much useful work the sinks get out of a slow server. */
package io.effectivelyonce.benchmarks.overload;
