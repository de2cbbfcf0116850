/** Converts record values for MySQL and MariaDB, which would change many values silently, even in strict mode. */
package io.effectivelyonce.jdbc.mysql.value;
