/** The ways in which the servers and sources of a fault run can differ from the samples for PostgreSQL. */
package io.effectivelyonce.endtoend.setup;
