package io.effectivelyonce.jdbc.mysql.statement;

import java.util.function.IntConsumer;

/**
 * SQL with its values: one execution of a statement, or several as the rows of one INSERT or as one summed UPDATE.
 *
 * @param rows checks the number of rows that it has affected
 */
record Command(MySqlStatement statement, String sql, IntConsumer rows) {}
