/** Measures how long events wait while one of two workers is restarted or killed. */
package io.effectivelyonce.benchmarks.workers;
