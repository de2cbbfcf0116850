/** Claims and stored offsets in PostgreSQL, which one message writes together. */
package io.effectivelyonce.jdbc.postgres.claims;
