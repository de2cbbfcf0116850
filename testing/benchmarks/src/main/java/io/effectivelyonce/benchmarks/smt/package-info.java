/** Compares the outbox transform with Debezium's EventRouter. */
package io.effectivelyonce.benchmarks.smt;
