/** Tests batches that compete for the same rows. */
package io.effectivelyonce.jdbc.integration.locks;
