/** Reduces the load on a slow server. */
package io.effectivelyonce.sink.limit;
