/**
 * Implements the subcommand {@code verify}, which accounts for outbox rows and records and compares replicas with their
 * source tables. It only reads.
 */
package io.effectivelyonce.cli.verify;
