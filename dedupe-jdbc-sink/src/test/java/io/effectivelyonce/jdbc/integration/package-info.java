/** Tests the sink on a particular server, mostly PostgreSQL; what holds on every database is in {@code guarantees}. */
package io.effectivelyonce.jdbc.integration;
