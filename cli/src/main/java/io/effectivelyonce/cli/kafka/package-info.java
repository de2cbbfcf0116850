/** Reads records, offsets, retention settings and transactions from Kafka. */
package io.effectivelyonce.cli.kafka;
