/**
 * Determines a record's outcome, and the effect of writing it now, for every subcommand. {@code Assessment} describes
 * the stages. {@code Judgement} has the rules for a record's state, and {@code WriteEffect} those for a write. A
 * {@code ReplayPlan} counts the states and effects, and {@code RepairAdvice} recommends the subcommand that repairs a
 * record.
 *
 * <p>The term "claim" is defined in docs/getting-started/concepts.md#glossary, and "decision" by {@code Decision}.
 */
package io.effectivelyonce.cli.evidence;
