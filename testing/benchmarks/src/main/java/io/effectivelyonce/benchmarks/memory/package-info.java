/** Measures the heap of a worker with many tasks while their targets are down. */
package io.effectivelyonce.benchmarks.memory;
