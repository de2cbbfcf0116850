/** Tests table mode, its versions and migrations of its tables on every database. */
package io.effectivelyonce.jdbc.guarantees.tables;
