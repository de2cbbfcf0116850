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

/**
 * Reads whether rows exist and which versions they have, and locks them if asked to. The rows have one table and the
 * same key columns.
 */
final class MySqlRowStateReader {
    /** MariaDB turns a list of 1,000 values into a join, which would lock the rows in another order. */
    private static final int MOST_LISTED_VALUES = 999;

    private final SqlRunner runner;
    private final String version;

    MySqlRowStateReader(SqlRunner runner, Optional<String> versionColumn) {
        this.runner = runner;
        this.version = versionColumn.map(BoundSql::quoted).orElse("NULL");
    }

    /**
     * Returns the states in the order of the changes. Rows are locked in the order of their keys, so that tasks rarely
     * deadlock.
     */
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
        KeySort order = first.definition().orderOf(first.keyNames());
        List<List<String>> sorted = order.sorted(List.copyOf(states.keySet()), List::get);
        for (List<List<String>> part : runner.split(
                sorted, RowStatementBuilder.MOST_KEYS, key -> statements.sizeWithKeys(parameters.get(key)))) {
            BoundSql sql = statements.select(part.stream().map(parameters::get).toList(), version);
            runner.query(lock ? statements.locking(sql, order) : sql, row -> {
                List<String> key = part.get(row.getInt(1));
                long stored = row.getLong(2);
                states.put(
                        key, states.get(key).written(row.wasNull() ? OptionalLong.empty() : OptionalLong.of(stored)));
            });
        }
        return keys.stream().map(states::get).toList();
    }

    /** Locks the rows that exist in the order of their keys, which costs the server less than {@link #read}. */
    void lock(List<EncodedChange> rows) throws SQLException {
        EncodedChange first = rows.get(0);
        RowStatementBuilder statements = new RowStatementBuilder(
                first.definition(), first.keyNames(), first.key().size());
        KeySort order = first.definition().orderOf(first.keyNames());
        List<List<String>> distinct =
                rows.stream().map(EncodedChange::key).distinct().toList();
        // The server sorts the keys of one query by their collation. This sort only divides them among the queries.
        List<List<Object>> keys =
                order.sorted(distinct, List::get).stream().map(statements::row).toList();
        for (List<List<Object>> part :
                runner.split(keys, MOST_LISTED_VALUES / first.key().size(), statements::sizeWithKeys)) {
            runner.query(statements.locking(statements.find(part), order), row -> {});
        }
    }
}
