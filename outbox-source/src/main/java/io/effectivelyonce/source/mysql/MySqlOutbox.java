package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.Column;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.Row;
import io.effectivelyonce.source.table.StateTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;

/** An outbox in MySQL or MariaDB. Rows are found without locks, and changed only by their keys. */
final class MySqlOutbox implements Outbox {
    private final String server;
    private final OutboxTable<MySqlColumn> table;
    private final Indexes indexes;
    private final SourceConfig config;
    private final PrimaryKey key;
    private final MySqlReader reader;

    MySqlOutbox(String server, OutboxTable<MySqlColumn> table, Indexes indexes, SourceConfig config) {
        this.server = server;
        this.table = table;
        this.indexes = indexes;
        this.config = config;
        this.key = new PrimaryKey(table);
        this.reader = new MySqlReader(table, indexes, config.batchBytes());
    }

    @Override
    public OutboxTable<?> table() {
        return table;
    }

    @Override
    public Origin origin() {
        return new Origin(server, table.schema(), Optional.empty());
    }

    @Override
    public StateTables state() {
        return new MySqlStateTables(table, config);
    }

    @Override
    public List<Row> read(Connection connection, Schema rowSchema, int limit) throws SQLException {
        return reader.read(connection, rowSchema, limit);
    }

    @Override
    public int mark(Connection connection, List<List<String>> keys) throws SQLException {
        return change(
                connection, (config.deletesAtOnce() ? delete() : update()) + " WHERE " + reader.unpublished(), keys);
    }

    @Override
    public int deleteExpired(Connection connection, int limit) throws SQLException {
        String expired = " WHERE " + table.mark().orElseThrow().sql() + " < now(6) - INTERVAL "
                + config.retentionMs() * 1000 + " MICROSECOND";
        String query = "SELECT " + key.selected() + " FROM " + table.name().sql() + expired + " LIMIT ?";
        return change(connection, delete() + expired, Sql.query(connection, query, key::read, limit));
    }

    private String update() {
        Column mark = table.mark().orElseThrow();
        return "UPDATE " + key.from() + " SET " + mark.sql() + (mark.isBoolean() ? " = 1" : " = now(6)");
    }

    /** Only this form of DELETE takes an index hint. */
    private String delete() {
        return "DELETE " + table.name().sql() + " FROM " + key.from();
    }

    private int change(Connection connection, String statement, List<List<String>> keys) throws SQLException {
        if (keys.isEmpty()) {
            return Sql.execute(connection, statement + " AND false");
        }
        int changed = 0;
        for (PrimaryKey.Condition portion : key.conditions(keys)) {
            changed += Sql.execute(
                    connection,
                    statement + " AND " + portion.sql(),
                    portion.arguments().toArray());
        }
        return changed;
    }

    @Override
    public Backlog backlog(Connection connection) throws SQLException {
        return reader.backlog(connection);
    }

    @Override
    public List<String> advice(Connection connection) {
        List<String> advice = new ArrayList<>();
        if (!table.order().autoIncrement()) {
            advice.add("Column " + table.order().name()
                    + " has no AUTO_INCREMENT, so events of one aggregate may be published out of order. "
                    + orderRemedy());
        }
        List<MySqlColumn> index = MySqlReader.indexColumns(table);
        if (indexes.beginningWith(index).isEmpty()) {
            advice.add("Each poll may read all of " + table.name() + ". Run: ALTER TABLE "
                    + table.name().sql() + " ADD INDEX "
                    + index.stream().map(Column::sql).collect(joining(", ", "(", ")")));
        }
        return advice;
    }

    private String orderRemedy() {
        return table.columns().stream()
                .filter(MySqlColumn::autoIncrement)
                .findFirst()
                .map(column -> "Set order.column=" + column.name())
                .orElse("Run: ALTER TABLE " + table.name().sql()
                        + " ADD seq bigint NOT NULL AUTO_INCREMENT UNIQUE, which locks the table and numbers"
                        + " its rows by their keys, when none is unpublished, and set order.column=seq");
    }
}
