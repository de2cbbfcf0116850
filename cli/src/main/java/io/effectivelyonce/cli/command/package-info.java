/** The subcommands of the CLI, each with its options and its steps. */
package io.effectivelyonce.cli.command;
