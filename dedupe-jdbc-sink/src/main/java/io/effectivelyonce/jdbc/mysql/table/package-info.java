/** The SQL of table mode for MySQL and MariaDB. */
package io.effectivelyonce.jdbc.mysql.table;
