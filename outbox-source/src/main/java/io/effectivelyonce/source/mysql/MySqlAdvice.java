package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.TableAdvice;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Advice in the SQL of MySQL and MariaDB. */
record MySqlAdvice(OutboxTable<MySqlColumn> table, Indexes indexes, boolean deletesLater) implements TableAdvice {
    /** The server's own numbers follow the primary key. */
    private static final String ADD_SERIAL = "ALTER TABLE %1$s ADD %2$s bigint NOT NULL AUTO_INCREMENT UNIQUE;"
            + " UPDATE %1$s JOIN (SELECT %3$s, row_number() OVER (ORDER BY %4$s) AS __n FROM %1$s WHERE %5$s) numbered"
            + " USING (%3$s) SET %2$s = -cast(__n AS signed)";

    /**
     * With a binary log, MySQL refuses to add a column whose default differs for each row. Rows that don't wait get an id too, because one
     * that is set to wait again would stop the task without it.
     */
    private static final String ADD_UUID =
            "ALTER TABLE %1$s ADD %2$s char(36); ALTER TABLE %1$s MODIFY %2$s char(36) DEFAULT (uuid());"
                    + " UPDATE %1$s SET %2$s = uuid() WHERE %2$s IS NULL";

    @Override
    public String addSerial(String column) {
        String backwards = Stream.concat(Stream.of(table.order()), table.key().stream())
                .distinct()
                .map(key -> key.sql() + " DESC")
                .collect(joining(", "));
        return ADD_SERIAL.formatted(
                table.name().sql(),
                column,
                table.keySql(),
                backwards,
                table.rows().pending());
    }

    @Override
    public String addUuid(String column) {
        return ADD_UUID.formatted(table.name().sql(), column);
    }

    @Override
    public List<String> onSpeedAndOrder(Connection connection) {
        List<String> advice = new ArrayList<>();
        String addIndex = table.name() + ". Run: ALTER TABLE " + table.name().sql() + " ADD INDEX ";
        PollIndex index = PollIndex.of(table);
        if (index.in(indexes).isEmpty()) {
            advice.add("Each poll may read all of " + addIndex + index.sql());
        } else if (deletesLater) { // the advised index begins with the mark, but the user's own may not
            table.rows()
                    .mark()
                    .filter(mark -> indexes.beginningWith(List.of(), List.of(mark.name()))
                            .isEmpty())
                    .ifPresent(mark -> advice.add("Each cleanup reads all of " + addIndex + "(" + mark.sql() + ")"));
        }
        return advice;
    }
}
