/**
 * Handles records that a sink's stored state can't deduplicate: records outside the deduplication window, and records
 * from a recreated topic.
 */
package io.effectivelyonce.sink.replay;
