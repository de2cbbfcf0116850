/** Tests crashes of the task and of the server on every database, at chosen and at random points. */
package io.effectivelyonce.jdbc.guarantees.crashes;
