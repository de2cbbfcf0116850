/** Records that a sink can't judge by what it has stored: those that are too old, and those of a recreated topic. */
package io.effectivelyonce.sink.replay;
