package io.effectivelyonce.jdbc.mysql.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.List;

/**
 * An INSERT whose row of values can be repeated for many events. The server inserts the rows one after the other, and
 * checks the constraints for each.
 */
record MultiRowInsert(String head, SqlTemplate row, String tail) {
    static MultiRowInsert of(TableStatement statement) throws NotCombinableException {
        TableStatement.Insert insert = statement.insert().orElseThrow();
        Expression all = statement.all();
        refuseIf(
                insert.onConflict().tokens().stream().anyMatch(Token::isParameter),
                "it has a parameter after ON DUPLICATE KEY UPDATE; VALUES(column) would do");
        return new MultiRowInsert(
                new SqlTemplate(insert.head()).with(List.of()) + " VALUES ",
                new SqlTemplate(all.part(
                        insert.head().size() + 1,
                        all.size() - insert.onConflict().size())),
                new SqlTemplate(insert.onConflict()).with(List.of()));
    }

    /**
     * Returns the INSERT for these rows, each of which is the template {@link #row} filled with the values of one
     * event.
     */
    String sql(List<String> rows) {
        return head + String.join(",", rows) + tail;
    }
}
