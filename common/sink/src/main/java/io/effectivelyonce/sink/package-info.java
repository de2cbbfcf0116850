/**
 * The part of a sink task that all sinks share: from a delivered record to its outcome and the offset that may be
 * committed.
 */
package io.effectivelyonce.sink;
