/** Runs the configured statements in MySQL and MariaDB. */
package io.effectivelyonce.jdbc.mysql.statement;
