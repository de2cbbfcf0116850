/** Stores claims and offsets in PostgreSQL. One round trip writes both. */
package io.effectivelyonce.jdbc.postgres.claims;
