/**
 * Parses the statements that the user has configured: their named parameters and, for simple statements, their clauses.
 */
package io.effectivelyonce.jdbc.sql;
