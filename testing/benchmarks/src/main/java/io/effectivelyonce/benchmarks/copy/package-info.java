/** The benchmark of a table's first copy, from Debezium's snapshot to the target table. */
package io.effectivelyonce.benchmarks.copy;
