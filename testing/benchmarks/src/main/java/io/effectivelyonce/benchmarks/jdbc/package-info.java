/** Compares the JDBC sink with Debezium's, with a hand-written consumer and with the upper limit of the database. */
package io.effectivelyonce.benchmarks.jdbc;
