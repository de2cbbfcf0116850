/** Claims and stored offsets in MySQL and MariaDB. */
package io.effectivelyonce.jdbc.mysql.claims;
