/** Implements the sink's dialect, sessions and commit loop for PostgreSQL. */
package io.effectivelyonce.jdbc.postgres;
