/**
 * The part of a sink task that all sinks share. It takes a delivered record to its outcome, and determines the offset
 * that may be committed.
 */
package io.effectivelyonce.sink;
