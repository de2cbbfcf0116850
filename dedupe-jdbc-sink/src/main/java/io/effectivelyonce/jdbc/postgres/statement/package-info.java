/**
 * Runs the configured statements in PostgreSQL, and combines many executions into one where that provably gives the
 * same result.
 */
package io.effectivelyonce.jdbc.postgres.statement;
