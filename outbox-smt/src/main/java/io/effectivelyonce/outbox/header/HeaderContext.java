package io.effectivelyonce.outbox.header;

import io.effectivelyonce.outbox.row.OutboxRow;

/**
 * The parts of an event that its headers are built from.
 *
 * @param row the outbox row
 * @param id the canonical text of the event ID
 * @param timestamp the event's timestamp in milliseconds, or null
 */
public record HeaderContext(OutboxRow row, String id, Long timestamp) {}
