/** Defines the operations that differ between databases. */
package io.effectivelyonce.jdbc.dialect;
