/** Converts a record to the change of a row for table mode, without asking the database. */
package io.effectivelyonce.jdbc.row;
