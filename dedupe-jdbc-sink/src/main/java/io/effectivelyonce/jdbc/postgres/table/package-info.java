/** The SQL of table mode for PostgreSQL. */
package io.effectivelyonce.jdbc.postgres.table;
