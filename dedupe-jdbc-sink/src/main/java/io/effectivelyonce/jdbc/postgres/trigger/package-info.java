/** Recognises harmless forms of PostgreSQL's trigger functions by their tokens. */
package io.effectivelyonce.jdbc.postgres.trigger;
