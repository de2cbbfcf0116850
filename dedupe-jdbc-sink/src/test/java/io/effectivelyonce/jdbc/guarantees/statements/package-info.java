/** Tests the order and the results of a batch's statements on every database. */
package io.effectivelyonce.jdbc.guarantees.statements;
