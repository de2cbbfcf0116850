package io.effectivelyonce.jdbc.mysql.statement;

import java.util.function.IntConsumer;

/**
 * SQL with its arguments: one execution of a statement, or several as the rows of one INSERT.
 *
 * @param bytes the most that it adds to a message
 * @param rows checks the number of rows that it has affected
 */
@SuppressWarnings("ArrayRecordComponent")
record Command(MySqlStatement statement, String sql, Object[] arguments, long bytes, IntConsumer rows) {}
