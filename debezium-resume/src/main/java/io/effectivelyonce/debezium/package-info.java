/**
 * The snapshot mode {@code resume_at_slot} for Debezium's PostgreSQL connector. Its jar belongs in that connector's
 * directory, and uses the connector's internal classes.
 */
package io.effectivelyonce.debezium;
