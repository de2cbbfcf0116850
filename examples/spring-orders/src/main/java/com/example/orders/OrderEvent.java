package com.example.orders;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * The payload of an event.
 *
 * @param order the whole order after the change, so that the newest event alone makes the search document
 * @param amount what this event charges or pays, for the ledger; zero for other events
 */
record OrderEvent(OrderView order, BigDecimal amount, Instant occurredAt) {}
