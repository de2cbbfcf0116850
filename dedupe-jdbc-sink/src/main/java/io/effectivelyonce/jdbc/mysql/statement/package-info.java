/** Runs the configured statements on MySQL and MariaDB. */
package io.effectivelyonce.jdbc.mysql.statement;
