/** Writes the CLI's output as tables or JSON, and defines its errors and exit codes. */
package io.effectivelyonce.cli.output;
