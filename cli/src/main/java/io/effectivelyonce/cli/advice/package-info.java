/** Finds the unsafe settings of a connector, which {@code status} and {@code preview} print as advice. */
package io.effectivelyonce.cli.advice;
