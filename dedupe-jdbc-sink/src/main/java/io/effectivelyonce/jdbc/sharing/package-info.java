/**
 * Finds out whether the events of a batch could notice that they share a transaction, a statement or a session. It reads the words of all SQL that
 * they reach. In doubt it says yes, because that only costs speed.
 */
package io.effectivelyonce.jdbc.sharing;
