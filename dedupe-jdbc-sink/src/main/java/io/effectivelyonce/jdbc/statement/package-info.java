/** Executions of the configured statements, and their order. */
package io.effectivelyonce.jdbc.statement;
