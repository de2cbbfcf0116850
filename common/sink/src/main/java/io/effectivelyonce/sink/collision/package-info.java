/** Detects topics whose offsets would collide when a sink uses them as IDs or versions. */
package io.effectivelyonce.sink.collision;
