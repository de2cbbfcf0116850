/** Lets any step of a transaction ask the writer to repeat that transaction. */
package io.effectivelyonce.jdbc.repeat;
