/** Contains the JDBC sink's dialect and session for MySQL and MariaDB. */
package io.effectivelyonce.jdbc.mysql;
