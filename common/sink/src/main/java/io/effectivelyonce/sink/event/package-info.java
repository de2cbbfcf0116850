/** The ID of an event: where a record contains it, and how it is compared and stored. */
package io.effectivelyonce.sink.event;
