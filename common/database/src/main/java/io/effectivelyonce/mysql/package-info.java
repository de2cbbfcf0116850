/** The drivers, sessions, errors, catalog and locks of MySQL and MariaDB. */
package io.effectivelyonce.mysql;
