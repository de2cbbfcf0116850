/**
 * Reads an event's time, which decides whether the event is too old, and the key by which a statement's executions are
 * sorted.
 */
package io.effectivelyonce.jdbc.event;
