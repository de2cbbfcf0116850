/** Splits SQL that users have written into tokens, and finds the clauses, lists and conditions among the tokens. */
package io.effectivelyonce.sql;
