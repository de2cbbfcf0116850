package io.effectivelyonce.source.table;

import java.util.OptionalLong;

/**
 * The rows of an outbox that are neither waiting nor published, and so will never be sent.
 *
 * @param rows their number, capped at 1,000,001; empty if they could not be counted, as in a very large table
 * @param heldByPublishedColumn how many of them meet the pending condition although their published column is set,
 *     which is a mistake and not a decision
 * @param text a description of the counts, with the fix and the query that lists the rows
 */
public record LeftAlone(OptionalLong rows, long heldByPublishedColumn, String text) {}
