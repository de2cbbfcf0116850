package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.RowUpdater;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Marks rows as published in MySQL, locating them by primary key, one chunk at a time. The statement is, for example:
 *
 * <pre>
 * UPDATE outbox FORCE INDEX (PRIMARY) SET published_at = now(6)
 * WHERE id IN (?, ?) AND NOT is_published AND cast(row_digest AS binary) IN (?, ?)
 * </pre>
 */
final class MySqlRowUpdater implements RowUpdater {
    private static final String SUBQUERY_ON_CHANGED_TABLE = "1093";

    private final OutboxTable<MySqlColumn> table;
    private final PrimaryKey key;
    /** The UPDATE or DELETE without its WHERE clause. */
    private final String change;

    MySqlRowUpdater(OutboxTable<MySqlColumn> table, boolean deletes) {
        this.table = table;
        this.key = new PrimaryKey(table);
        this.change = deletes
                ? key.delete()
                : "UPDATE " + key.from() + " SET " + table.rows().publishingAssignments();
    }

    /**
     * An expression for the digest of a row. Each value is hashed alone, because collations don't mix and a long text
     * would be null.
     */
    static String digest(List<MySqlColumn> columns) {
        return columns.stream()
                .map(column -> "ifnull(sha2(" + column.selected() + ", 256), '')")
                .collect(joining(", ", "left(sha2(concat_ws(',', ", "), 256), 24)"));
    }

    @Override
    public int setAsPublished(Connection connection, ReadRows rows) throws SQLException {
        // The statement for no rows is a trial, so it must contain the user's condition as the others do.
        String where = rows.ids().isEmpty() ? " WHERE " + table.rows().pending() + " AND " : " WHERE ";
        try {
            return PrimaryKey.change(connection, change + where, asRead(rows));
        } catch (SQLException e) {
            if (!DatabaseKind.MYSQL.database().errorOf(e).code().equals(SUBQUERY_ON_CHANGED_TABLE)) {
                throw e;
            }
            boolean inCondition = table.rows().conjuncts().stream().anyMatch(part -> part.mentions("select"));
            throw new OptionException(
                    inCondition ? SourceOptions.CONDITION : SourceOptions.ASSIGNMENTS,
                    "the server can't update or delete rows by a statement whose subquery reads the outbox (error 1093). In the"
                            + " subquery, replace the table with a derived table that has the columns you need:"
                            + " (select distinct COLUMNS from " + table.name().sql() + ")");
        }
    }

    @Override
    public List<List<String>> unchanged(Connection connection, ReadRows rows) throws SQLException {
        return keys(connection, asRead(rows));
    }

    @Override
    public List<List<String>> pending(Connection connection, List<List<String>> keys) throws SQLException {
        return keys(connection, pending(keys));
    }

    private List<PrimaryKey.Condition> pending(List<List<String>> keys) {
        return key.conditions(keys).stream()
                .map(portion -> portion.and(table.rows().pending(), List.of()))
                .toList();
    }

    /** The conditions for the rows that are unpublished and still have the digests with which they were read. */
    private List<PrimaryKey.Condition> asRead(ReadRows rows) {
        if (!rows.hasDigests()) {
            return pending(rows.keys());
        }
        String digest =
                table.columns(rows.columns()).map(MySqlRowUpdater::digest).orElse("NULL");
        return PrimaryKey.portions(rows.ids()).stream()
                .map(ids -> key.condition(ids.stream().map(ReadRows.Id::key).toList())
                        .and(
                                "NOT " + table.published().condition() + " AND cast(" + digest + " AS binary) IN ("
                                        + Sql.repeated(ids.size(), "?") + ")",
                                ids.stream().map(ReadRows.Id::digest).toList()))
                .toList();
    }

    private List<List<String>> keys(Connection connection, List<PrimaryKey.Condition> portions) throws SQLException {
        List<List<String>> keys = new ArrayList<>();
        for (PrimaryKey.Condition portion : portions) {
            keys.addAll(Sql.query(
                    connection,
                    "SELECT " + table.keySelected() + " FROM " + key.from() + " WHERE " + portion.sql(),
                    table::readKey,
                    portion.arguments().toArray()));
        }
        return keys;
    }
}
