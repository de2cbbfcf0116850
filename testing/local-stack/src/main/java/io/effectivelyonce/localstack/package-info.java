/** Runs real servers as separate processes, for tests, the demo and the benchmarks. */
package io.effectivelyonce.localstack;
