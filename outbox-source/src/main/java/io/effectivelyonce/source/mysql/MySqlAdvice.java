package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.TableAdvice;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Generates advice in the SQL dialect of MySQL and MariaDB. */
record MySqlAdvice(OutboxTable<MySqlColumn> table, Indexes indexes, boolean deletesLater) implements TableAdvice {
    private static final String SET_LOCK_TIMEOUT = "SET SESSION lock_wait_timeout = 1; ";

    /**
     * Adding an AUTO_INCREMENT column blocks inserts while it copies the table. The value of uuid_short() also
     * increases. It depends on the server, so the seconds come first, which keeps the order across a failover.
     *
     * <p>unix_timestamp() is the time at which the statement began, which may since have waited for the aggregate's
     * lock, so the time until sysdate() is added. unix_timestamp(sysdate()) would be ambiguous in the hour that a
     * session's time zone repeats in autumn.
     */
    private static final String NUMBER =
            "(unix_timestamp() + timestampdiff(second, now(), sysdate())) * 100000000000000000000 + uuid_short()";

    /**
     * With a binary log, MySQL refuses to add a column whose default differs for each row, so that is set afterwards.
     * With INSTANT, a server that would have to copy the table rejects. At the default isolation, the UPDATE that
     * follows would lock the gaps between rows.
     */
    private static final String ADD_COLUMN = SET_LOCK_TIMEOUT + "ALTER TABLE %1$s ADD %2$s %3$s, ALGORITHM=INSTANT;"
            + " ALTER TABLE %1$s MODIFY %2$s %3$s DEFAULT (%4$s), ALGORITHM=INSTANT;"
            + " SET TRANSACTION ISOLATION LEVEL READ COMMITTED; ";

    private static final String NUMBER_ROWS =
            "UPDATE %1$s JOIN (SELECT %3$s, row_number() OVER (ORDER BY %4$s) AS %6$s FROM %1$s"
                    + " WHERE %2$s <= 0 AND %5$s) numbered USING (%3$s) SET %2$s = -cast(%6$s AS signed)";

    @Override
    public String addSerial(String column) {
        String backwards = Stream.concat(Stream.of(table.order()), table.key().stream())
                .distinct()
                .map(key -> key.sql() + " DESC")
                .collect(joining(", "));
        return ADD_COLUMN.formatted(table.name().sql(), column, "decimal(32) NOT NULL", NUMBER)
                + NUMBER_ROWS.formatted(
                        table.name().sql(),
                        column,
                        table.keySql(),
                        backwards,
                        table.rows().pending(),
                        table.freeName("__n"));
    }

    @Override
    public String addUuid(String column) {
        String name = table.name().sql();
        return ADD_COLUMN.formatted(name, column, "char(36)", "uuid()") + "UPDATE " + name + " SET " + column
                + " = uuid() WHERE " + column + " IS NULL AND NOT "
                + table.published().condition();
    }

    @Override
    public List<String> onSpeed(Connection connection) {
        List<String> advice = new ArrayList<>();

        PollIndex index = PollIndex.of(table);
        if (index.in(indexes).isEmpty()) {
            advice.add("Each poll may read all of " + addIndex(index.sql()));
        } else if (deletesLater) { // the advised index begins with the published column, but the user's own may not
            table.rows()
                    .publishedColumn()
                    .filter(published -> indexes.beginningWith(List.of(), List.of(published.name()))
                            .isEmpty())
                    .ifPresent(published ->
                            advice.add("Each cleanup reads all of " + addIndex("(" + published.sql() + ")")));
        }
        return advice;
    }

    private String addIndex(String columns) {
        return PrintedSql.of(table.name() + ". " + REPEAT + " Run: " + SET_LOCK_TIMEOUT + "ALTER TABLE "
                + table.name().sql() + " ADD INDEX " + columns + ", ALGORITHM=INPLACE, LOCK=NONE;");
    }
}
