/** Fails the task on Debezium's truncate event for a replicated table. */
package io.effectivelyonce.sink.truncate;
