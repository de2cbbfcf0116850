/** The dialect of MySQL and MariaDB. */
package io.effectivelyonce.jdbc.mysql;
