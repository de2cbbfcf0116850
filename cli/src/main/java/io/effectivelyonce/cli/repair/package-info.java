/**
 * The repairs. A subcommand parses its flags, and passes a {@code Planner} to the {@code RepairRunner}. The planner
 * reads the evidence and returns a {@code Plan}. Only the runner prints or refuses that plan, and only the runner
 * changes anything, in steps that are safe to interrupt.
 */
package io.effectivelyonce.cli.repair;
