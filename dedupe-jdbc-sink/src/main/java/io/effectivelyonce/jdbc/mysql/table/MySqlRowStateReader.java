package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.jdbc.statement.KeySort;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.RowState;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads whether rows exist and which versions they have, and locks them if asked to. The rows have one table and the same key columns. */
final class MySqlRowStateReader {
    private final SqlRunner runner;
    private final String version;

    MySqlRowStateReader(SqlRunner runner, Optional<String> versionColumn) {
        this.runner = runner;
        this.version = versionColumn.map(BoundSql::quoted).orElse("NULL");
    }

    /** Returns the states in the order of the changes. Rows are locked in the order of their keys, so that tasks rarely deadlock. */
    List<RowState> read(List<EncodedChange> rows, boolean lock) throws SQLException {
        EncodedChange first = rows.get(0);
        RowStatementBuilder statements = new RowStatementBuilder(
                first.definition(), first.keyNames(), first.key().size());
        List<List<String>> keys = KeyNormalizer.of(runner, rows);
        Map<List<String>, List<Object>> parameters = new HashMap<>();
        Map<List<String>, RowState> states = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            parameters.put(keys.get(i), statements.row(rows.get(i).key()));
            states.put(keys.get(i), new RowState(i, false, OptionalLong.empty(), OptionalLong.empty()));
        }
        List<List<String>> sorted =
                KeySort.sorted(List.copyOf(states.keySet()), key -> sortable(key, parameters.get(key)));
        for (List<List<String>> part : runner.split(
                sorted, RowStatementBuilder.MOST_KEYS, key -> statements.sizeWithKeys(parameters.get(key)))) {
            BoundSql sql = statements.select(part.stream().map(parameters::get).toList(), version);
            runner.query(lock ? sql.add(" FOR UPDATE") : sql, row -> {
                List<String> key = part.get(row.getInt(1));
                long stored = row.getLong(2);
                states.put(
                        key, states.get(key).written(row.wasNull() ? OptionalLong.empty() : OptionalLong.of(stored)));
            });
        }
        return keys.stream().map(states::get).toList();
    }

    /** Returns a text that sorts like the key in the index, where a number with more digits comes later. */
    private static String sortable(List<String> key, List<Object> values) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < key.size(); i++) {
            text.append((char) (values.get(i) instanceof Number ? key.get(i).length() : 0))
                    .append(key.get(i));
        }
        return text.toString();
    }
}
