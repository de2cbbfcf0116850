package io.effectivelyonce.source.mysql;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.Column;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.Retention;
import io.effectivelyonce.source.table.Row;
import io.effectivelyonce.source.table.RowUpdater;
import io.effectivelyonce.source.table.StateTables;
import io.effectivelyonce.source.table.TableAdvice;
import java.sql.Connection;
import java.sql.SQLException;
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
    private final List<MySqlColumn> compared;
    private final MySqlReader reader;

    MySqlOutbox(String server, OutboxTable<MySqlColumn> table, Indexes indexes, SourceConfig config) {
        this.server = server;
        this.table = table;
        this.indexes = indexes;
        this.config = config;
        this.key = new PrimaryKey(table);
        this.compared = table.compared(config.router()).stream()
                .filter(column -> !column.virtual())
                .toList();
        this.reader = new MySqlReader(table, indexes, compared, config.batchBytes());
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
    public List<String> digestColumns() {
        return compared.stream().map(Column::name).toList();
    }

    @Override
    public RowUpdater updater() {
        return new MySqlRowUpdater(table, table.deletesAtOnce(config));
    }

    @Override
    public String expired(Connection connection) throws SQLException {
        return new Retention(table, config)
                .expired(connection, state(), "now(6) - INTERVAL " + config.retentionMs() * 1000 + " MICROSECOND");
    }

    @Override
    public int deleteExpired(Connection connection, int limit) throws SQLException {
        String expired = expired(connection);
        String query =
                "SELECT " + table.keySelected() + " FROM " + table.name().sql() + " WHERE " + expired + " LIMIT ?";
        return PrimaryKey.change(
                connection,
                key.delete() + " WHERE " + expired + " AND ",
                key.conditions(Sql.query(connection, query, table::readKey, limit)));
    }

    @Override
    public TableAdvice advice() {
        return new MySqlAdvice(table, indexes, config.deletesLater());
    }
}
