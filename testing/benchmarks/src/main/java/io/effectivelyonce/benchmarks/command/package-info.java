/** Measures how long the command effectively-once takes to answer. */
package io.effectivelyonce.benchmarks.command;
