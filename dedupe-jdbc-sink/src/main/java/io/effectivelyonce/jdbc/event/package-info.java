/**
 * Extracts an event's timestamp, which determines whether the event is outside the deduplication window, and the key by
 * which a statement's executions are sorted.
 */
package io.effectivelyonce.jdbc.event;
