package io.effectivelyonce.jdbc.mysql.statement;

import java.util.function.IntConsumer;

/**
 * A statement with its values written in. It stands for one execution, or for several that became one multi-row INSERT
 * or one summed UPDATE.
 *
 * @param rowCountCheck checks the number of rows that the statement has affected
 */
record BoundStatement(MySqlStatement statement, String sql, IntConsumer rowCountCheck) {}
