/** Queries Connect, Kafka and the sink for the findings that {@code preview} prints. */
package io.effectivelyonce.cli.preview;
