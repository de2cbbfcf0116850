/**
 * Restores a dead letter's original coordinates, and keeps a sink from using a timestamp that the dead letter queue has
 * assigned.
 */
package io.effectivelyonce.sink.redrive;
