/** Compares the plugins with alternatives that do the same work, in the same run and on the same machine. */
package io.effectivelyonce.benchmarks;
