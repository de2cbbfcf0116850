package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.mysql.value.JsonTable;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.RowState;
import io.effectivelyonce.jdbc.table.TableDefinition;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads whether rows exist and which versions they have, and optionally locks them. The rows have one table and the
 * same key columns.
 *
 * <p>The server locks each row that it reads, even one that it then discards. For a list of keys after IN it may choose
 * to scan the table, and would then wait for other sessions' rows. So the query joins the keys to the table, and forces
 * the join order and the index.
 */
final class MySqlRowStateReader {

    /** MySQL has to be told that only the table is locked. MariaDB skips the comment, whose words it doesn't know. */
    private static final String FOR_UPDATE = " FOR UPDATE /*!80000 OF t */";

    private final SqlRunner runner;
    private final IndexHints hints;
    private final String version;
    private final Optional<String> softDeleteColumn;

    MySqlRowStateReader(
            SqlRunner runner, IndexHints hints, Optional<String> versionColumn, Optional<String> softDeleteColumn) {
        this.softDeleteColumn = softDeleteColumn;
        this.runner = runner;
        this.hints = hints;
        this.version = versionColumn.map(name -> "t." + BoundSql.quoted(name)).orElse("NULL");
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
        // Each row counts as missing until the query finds it. All spellings of a key share one state.
        for (int i = 0; i < rows.size(); i++) {
            parameters.put(keys.get(i), statements.row(rows.get(i).key()));
            states.put(keys.get(i), new RowState(i, /* exists= */ false, OptionalLong.empty(), OptionalLong.empty()));
        }
        List<List<String>> sorted =
                first.definition().orderOf(first.keyNames()).sorted(List.copyOf(states.keySet()), List::get);
        List<List<Object>> sortedParameters =
                sorted.stream().map(parameters::get).toList();
        Map<Integer, StoredRow> existing = find(first.definition(), first.keyNames(), sortedParameters, lock);
        existing.forEach((position, stored) -> states.compute(
                sorted.get(position),
                (key, state) -> new RowState(
                        state.rowNumber(),
                        /* exists= */ true,
                        stored.marked(),
                        stored.version(),
                        OptionalLong.empty())));
        return keys.stream().map(states::get).toList();
    }

    record StoredRow(OptionalLong version, boolean marked) {}

    /** Looks the keys up in their order, and returns each row that exists by the position of its key. */
    Map<Integer, StoredRow> find(TableDefinition table, List<String> keyNames, List<List<Object>> keys, boolean lock)
            throws SQLException {
        Map<Integer, StoredRow> existing = new HashMap<>();
        int done = 0;
        for (List<String> part :
                runner.split(keys.stream().map(JsonTable::row).toList(), Integer.MAX_VALUE, MySqlValues::size)) {
            int first = done;
            Sql.RowUser found = row -> {
                long stored = row.getLong(2);
                OptionalLong ofRow = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(stored);
                existing.put(first + row.getInt(1) - 1, new StoredRow(ofRow, row.getBoolean(3)));
            };
            try {
                runner.query(query(table, keyNames, part, lock), found);
            } catch (SQLException e) {
                // A migration may have renamed the index, and the next attempt then needs its new name.
                hints.forget();
                throw e;
            }
            done += part.size();
        }
        return existing;
    }

    /**
     * Builds this query, in which {@code k.n} is the position of a key in its part, counted from 1:
     *
     * <pre>{@code
     * SELECT k.n, t.version, t.deleted IS TRUE FROM JSON_TABLE(?, ...) AS k STRAIGHT_JOIN orders AS t FORCE INDEX (PRIMARY) ON t.id = ... FOR UPDATE
     * }</pre>
     */
    private BoundSql query(TableDefinition table, List<String> keyNames, List<String> keys, boolean lock)
            throws SQLException {
        String marked = softDeleteColumn
                .filter(table::has)
                .map(name -> "t." + BoundSql.quoted(name) + " IS TRUE")
                .orElse("FALSE");
        BoundSql sql = new BoundSql("SELECT k.n, " + version + ", " + marked + " FROM ")
                .bind(JsonTable.sql(keyNames.size()), JsonTable.document(keys))
                .add(" STRAIGHT_JOIN " + table.sql() + " AS t" + hints.of(table, keyNames) + " ON ");
        return sql.list(
                        keyNames.size(),
                        " AND ",
                        i -> sql.add("t." + BoundSql.quoted(keyNames.get(i)) + " = "
                                + JsonTable.value(i, (MySqlType)
                                        table.column(keyNames.get(i)).type())))
                .add(lock ? FOR_UPDATE : "");
    }
}
