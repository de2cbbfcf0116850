/** Holds the code that all databases share for ordering and combining executions of the configured statements. */
package io.effectivelyonce.jdbc.statement;
