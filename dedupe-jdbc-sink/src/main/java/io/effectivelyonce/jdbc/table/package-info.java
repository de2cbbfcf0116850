/**
 * Prepares the target tables and plans the write of each row for table mode, in which the sink writes without
 * configured SQL.
 */
package io.effectivelyonce.jdbc.table;
