/** Kafka's brokers. */
package io.effectivelyonce.localstack.kafka;
