package io.effectivelyonce.source.table;

import java.util.OptionalLong;

/**
 * The rows of an outbox that neither wait nor are published, so that nothing will send them.
 *
 * @param rows their number, which stops at a million and one; empty if they could not be counted, as in a very large
 *     table
 * @param heldByPublishedColumn how many of them meet the pending condition although their published column is set,
 *     which is a mistake and not a decision
 * @param text the numbers in words, with the fix and the query that lists the rows
 */
public record LeftAlone(OptionalLong rows, long heldByPublishedColumn, String text) {}
