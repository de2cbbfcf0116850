/** Implements table mode for PostgreSQL: it reads table definitions, alters tables and writes rows. */
package io.effectivelyonce.jdbc.postgres.table;
