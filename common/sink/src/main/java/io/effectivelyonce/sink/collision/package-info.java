/** Finds topics whose offsets a sink would take for each other, as IDs or as versions. */
package io.effectivelyonce.sink.collision;
