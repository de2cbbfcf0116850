/**
 * The transform that turns captured outbox rows into events.
 *
 * <p>Connect calls {@link io.effectivelyonce.outbox.OutboxEventRouter}. {@code EventBuilder} builds the event, and
 * {@code InvalidRowHandler} decides what happens to an invalid row. {@code OutboxOptions} defines the options;
 * {@code OutboxConfig} creates the parts from them.
 *
 * <p>Other packages handle the details. {@code row} reads change events, their rows and columns, and has
 * {@link io.effectivelyonce.outbox.row.InvalidRowException}, the only exception for invalid rows. {@code message} finds
 * rows in logical messages, {@code json} expands payloads, and {@code header} and {@code partition} build those parts
 * of an event.
 */
package io.effectivelyonce.outbox;
