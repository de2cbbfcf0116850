/** Runs the configured statements in PostgreSQL, many rows at a time. */
package io.effectivelyonce.jdbc.postgres.statement;
