/**
 * Follows the rows of an outbox table into their Kafka topics, for the subcommands {@code trace} and {@code verify}.
 */
package io.effectivelyonce.cli.outbox;
