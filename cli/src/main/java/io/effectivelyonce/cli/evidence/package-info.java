/**
 * Decides what became of a record, and what reading or writing it now would do, for every subcommand.
 * {@code SinkEvidence} gathers a {@code RecordEvidence} for each record. From that, {@code Judgement} gives the
 * record's state, {@code ReplayEffect} what a replay would do, and {@code RepairAdvice} the risk of writing the record
 * from the CLI. A {@code ReplayPlan} counts the states and effects.
 *
 * <p>The word claim is defined in docs/getting-started/concepts.md#glossary, and a decision by {@code Decision}.
 */
package io.effectivelyonce.cli.evidence;
