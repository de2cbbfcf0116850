/** The Kafka broker. */
package io.effectivelyonce.localstack.kafka;
