/** The operations in which databases differ. */
package io.effectivelyonce.jdbc.dialect;
