/** Gives a dead letter the position of its record, and keeps a sink from using a timestamp that the queue has made. */
package io.effectivelyonce.sink.redrive;
