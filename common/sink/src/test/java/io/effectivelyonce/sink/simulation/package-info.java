/**
 * The parts that the simulations of all sinks share: a virtual clock with threads, and Kafka's own task runtime on it.
 */
package io.effectivelyonce.sink.simulation;
