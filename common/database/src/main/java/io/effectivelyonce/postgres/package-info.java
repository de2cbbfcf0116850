/** Connects to PostgreSQL, classifies its errors, reads its catalog and takes its locks. */
package io.effectivelyonce.postgres;
