/**
 * Stores which records hold their key with {@code preserve.key.order=true}.
 *
 * <p>Each held record has a row. <b>A row holds its key until it is closed or its event ID has a claim.</b> So whatever
 * claims an event releases its rows in the same transaction, without a statement of its own. Whoever meets such rows
 * deletes them.
 */
package io.effectivelyonce.jdbc.holds;
