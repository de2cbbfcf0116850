/** Connects to MySQL and MariaDB, classifies their errors, reads their catalog and takes their locks. */
package io.effectivelyonce.mysql;
