/** Copies offsets between a sink and the consumer group of the application that the sink replaces. */
package io.effectivelyonce.cli.groups;
