/** The outbox in MySQL and MariaDB. */
package io.effectivelyonce.source.mysql;
