/**
 * Diagnoses for the subcommand {@code status} whether each connector makes progress, and finds the cause and the fix if
 * it does not.
 */
package io.effectivelyonce.cli.status;
