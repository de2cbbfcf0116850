package io.effectivelyonce.source.mysql;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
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

    /** The name of an index that begins with the first columns, in any order, and then the others. InnoDB ends each with the primary key. */
    Optional<String> beginningWith(List<String> first, List<String> following) {
        int length = first.size() + following.size();
        return columns.keySet().stream()
                .filter(name -> {
                    List<String> parts = Stream.concat(columns.get(name).stream(), primaryKey().stream())
                            .toList();
                    return parts.size() >= length
                            && parts.subList(0, first.size()).containsAll(first)
                            && parts.subList(first.size(), length).equals(following);
                })
                .findFirst();
    }
}
