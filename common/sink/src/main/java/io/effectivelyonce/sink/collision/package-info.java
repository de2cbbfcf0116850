/** Finds topics whose offsets a sink would take for each other, as ids or as versions. */
package io.effectivelyonce.sink.collision;
