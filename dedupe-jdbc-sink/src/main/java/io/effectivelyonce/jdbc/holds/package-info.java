/**
 * Stores the <em>held records</em>, which block their keys with {@code preserve.key.order=true}.
 *
 * <p>Each held record has a row. <b>A row blocks its key until it is closed or its event ID has a claim.</b> Claiming
 * an event therefore releases its rows in the same transaction, without an extra statement. Released rows are deleted
 * by whichever code finds them later.
 */
package io.effectivelyonce.jdbc.holds;
