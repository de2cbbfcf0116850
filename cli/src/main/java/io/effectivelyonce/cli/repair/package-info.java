/** Writes, dismisses, skips and repeats records for an operator, in steps that are safe to interrupt. */
package io.effectivelyonce.cli.repair;
