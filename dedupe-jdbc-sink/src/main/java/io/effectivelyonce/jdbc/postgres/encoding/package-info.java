/** Encodes record values for PostgreSQL. */
package io.effectivelyonce.jdbc.postgres.encoding;
