package io.effectivelyonce.source.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.source.config.SourceConfig;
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

/** An outbox in PostgreSQL. */
final class PostgresOutbox implements Outbox {
    /**
     * Tables that inherit from the outbox may have the same key, so each row is tested again. The CASE hides that from
     * the planner.
     */
    private static final String DELETE =
            "DELETE FROM %1$s WHERE (%2$s) IN (SELECT %2$s FROM %1$s WHERE %3$s LIMIT ? FOR UPDATE SKIP LOCKED)"
                    + " AND CASE WHEN %3$s THEN true ELSE false END";

    private final String database;
    private final OutboxTable<PostgresColumn> table;
    private final SourceConfig config;
    private final PostgresReader reader;
    private final PostgresRowUpdater updater;

    PostgresOutbox(String database, OutboxTable<PostgresColumn> table, boolean inherited, SourceConfig config) {
        this.database = database;
        this.table = table;
        this.config = config;
        this.reader = new PostgresReader(table, table.compared(config.router()), config.batchBytes());
        this.updater = new PostgresRowUpdater(table, inherited, table.deletesAtOnce(config));
    }

    @Override
    public OutboxTable<?> table() {
        return table;
    }

    @Override
    public Origin origin() {
        return new Origin("postgresql", database, Optional.of(table.schema()));
    }

    @Override
    public StateTables state() {
        return new PostgresStateTables(table, config);
    }

    @Override
    public List<Row> read(Connection connection, Schema rowSchema, int limit) throws SQLException {
        return reader.read(connection, rowSchema, limit);
    }

    @Override
    public List<String> digestColumns() {
        return table.compared(config.router()).stream()
                .map(PostgresColumn::name)
                .toList();
    }

    @Override
    public RowUpdater updater() {
        return updater;
    }

    @Override
    public String expired(Connection connection) throws SQLException {
        return new Retention(table, config)
                .expired(connection, state(), "now() - " + config.retentionMs() + " * interval '1 millisecond'");
    }

    @Override
    public int deleteExpired(Connection connection, int limit) throws SQLException {
        return Sql.execute(
                connection, DELETE.formatted(table.name().sql(), table.keySql(), expired(connection)), limit);
    }

    @Override
    public Optional<String> visibilityProblem(Connection connection) throws SQLException {
        return Catalog.isTrue(
                        connection,
                        "SELECT row_security_active(?::text)",
                        table.name().sql())
                ? Optional.of("row security may hide rows of " + table.name() + "; grant the role BYPASSRLS")
                : Optional.empty();
    }

    @Override
    public TableAdvice advice() {
        return new PostgresAdvice(table, config);
    }
}
