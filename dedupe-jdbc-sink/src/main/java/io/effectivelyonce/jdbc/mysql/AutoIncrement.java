package io.effectivelyonce.jdbc.mysql;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.mysql.statement.StatementCheck;
import io.effectivelyonce.jdbc.mysql.value.MySqlColumns;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.mysql.MySqlCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** When AUTO_INCREMENT has reached the end of its type, MySQL reports a duplicate key for every new row. That is no fault of the records. */
final class AutoIncrement {
    private static final Map<String, Integer> BITS = Map.of("tinyint", 8, "smallint", 16, "mediumint", 24, "int", 32);

    private AutoIncrement() {}

    /** Whether that may be so in a table that an event writes. */
    static boolean isUsedUp(Connection connection, Optional<RowChange> row, List<StatementRun> runs)
            throws SQLException {
        Set<TableName> tables = new HashSet<>();
        row.map(RowChange::table).ifPresent(tables::add);
        runs.forEach(run -> StatementCheck.target(run.statement().sql()).ifPresent(tables::add));
        for (TableName table : tables) {
            for (MySqlColumns.Column column : MySqlColumns.inOrder(connection, table)) {
                if (column.numbered()
                        && BITS.containsKey(column.type().name())
                        && mayHaveLastNumber(connection, table, column)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean mayHaveLastNumber(Connection connection, TableName table, MySqlColumns.Column column)
            throws SQLException {
        int bits = BITS.get(column.type().name()) - (column.type().isUnsigned() ? 0 : 1);
        String query = "SELECT 1 FROM " + table.sql() + " WHERE " + IdentifierSyntax.MYSQL.quoted(column.name()) + " > "
                + (1L << bits) + " - 1 - @@auto_increment_increment";
        return !MySqlCatalog.permits(connection, query)
                || Sql.text(connection, query).isPresent();
    }
}
