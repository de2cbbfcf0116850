/** Gives a slow server less work. */
package io.effectivelyonce.sink.limit;
