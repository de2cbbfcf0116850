/** Selects the events that a sink or a statement handles, by event type. */
package io.effectivelyonce.sink.filter;
