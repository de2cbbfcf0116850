/** The operations that the source requires from a database, and the logic that all databases share. */
package io.effectivelyonce.source.table;
