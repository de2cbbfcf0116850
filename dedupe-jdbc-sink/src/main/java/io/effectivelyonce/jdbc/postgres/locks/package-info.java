/** Limits how long a batch waits for the locks of other sessions on PostgreSQL. */
package io.effectivelyonce.jdbc.postgres.locks;
