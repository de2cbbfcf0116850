/** Tests the ways in which only MySQL and MariaDB could break the guarantees. */
package io.effectivelyonce.jdbc.guarantees.mysql;
