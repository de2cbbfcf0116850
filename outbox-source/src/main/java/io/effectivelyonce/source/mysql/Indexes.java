package io.effectivelyonce.source.mysql;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.table.Column;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The indexes of a table that the optimizer may use.
 *
 * @param columns the columns of each, by its name
 */
record Indexes(Map<String, List<String>> columns) {
    static Indexes read(Connection connection, TableName table, boolean mariaDb) throws SQLException {
        String query = "SHOW INDEX FROM " + table.sql() + " WHERE " + (mariaDb ? "Ignored = 'NO'" : "Visible = 'YES'");
        Map<String, List<String>> columns = new LinkedHashMap<>();
        // a part that is an expression has no column
        Sql.query(
                        connection,
                        query,
                        row -> Map.entry(row.getString("Key_name"), Objects.toString(row.getString("Column_name"), "")))
                .forEach(part -> columns.computeIfAbsent(part.getKey(), name -> new ArrayList<>())
                        .add(part.getValue()));
        return new Indexes(columns);
    }

    List<String> primaryKey() {
        return columns.getOrDefault("PRIMARY", List.of());
    }

    /** The name of an index that begins with these columns. InnoDB ends every index with the primary key. */
    Optional<String> beginningWith(List<MySqlColumn> first) {
        List<String> wanted = first.stream().map(Column::name).toList();
        return columns.keySet().stream()
                .filter(name -> Stream.concat(columns.get(name).stream(), primaryKey().stream())
                        .limit(wanted.size())
                        .toList()
                        .equals(wanted))
                .findFirst();
    }
}
