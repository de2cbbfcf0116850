/** Table mode: turns a record into the change of a row, without asking the database. */
package io.effectivelyonce.jdbc.row;
