/** The outbox in PostgreSQL. */
package io.effectivelyonce.source.postgres;
