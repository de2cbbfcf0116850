/** Reads a sink's dead letter queue. */
package io.effectivelyonce.cli.deadletters;
