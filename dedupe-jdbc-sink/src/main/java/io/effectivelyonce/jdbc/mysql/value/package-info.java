/** Converts record values for MySQL and MariaDB, which would change many of them silently, also in strict mode. */
package io.effectivelyonce.jdbc.mysql.value;
