/** Stores claims and offsets in MySQL and MariaDB. */
package io.effectivelyonce.jdbc.mysql.claims;
