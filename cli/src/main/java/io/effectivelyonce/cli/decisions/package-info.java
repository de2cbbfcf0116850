/** The decisions that operators have made about records, and the Kafka topic that stores them. */
package io.effectivelyonce.cli.decisions;
