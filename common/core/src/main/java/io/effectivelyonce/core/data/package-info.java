/** Decodes the logical types of Connect and Debezium to Java values, which each plugin formats for its target. */
package io.effectivelyonce.core.data;
