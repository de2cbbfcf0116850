/** Tables, JSON, errors and exit codes. */
package io.effectivelyonce.cli.output;
