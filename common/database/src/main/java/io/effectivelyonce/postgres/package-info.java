/** Connections to the database, the classification of its errors, and its locks. */
package io.effectivelyonce.postgres;
