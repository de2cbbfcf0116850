/** Chooses the events that a sink or a statement handles, by their type. */
package io.effectivelyonce.sink.filter;
