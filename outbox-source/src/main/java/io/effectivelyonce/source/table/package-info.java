/** What the source needs of a database, and what is the same in all. */
package io.effectivelyonce.source.table;
