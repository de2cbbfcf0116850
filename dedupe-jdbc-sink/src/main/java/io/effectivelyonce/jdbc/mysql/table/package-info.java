/** Implements table mode for MySQL and MariaDB: it reads table definitions, alters tables and writes rows. */
package io.effectivelyonce.jdbc.mysql.table;
