/** Connections, names and the meaning of failures, for every kind of database. */
package io.effectivelyonce.database;
