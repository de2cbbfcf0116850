package io.effectivelyonce.source.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.StateTables;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The source's state tables in PostgreSQL. A batch's keys are stored as a two-dimensional array. */
final class PostgresStateTables extends StateTables {
    /** The partitions and parents of a table, at any distance, in schemas whose owners the role can read. */
    private static final String RELATIVES = """
            WITH RECURSIVE below (oid) AS (
              SELECT ?::text::regclass::oid UNION SELECT inhrelid FROM pg_inherits JOIN below ON inhparent = below.oid
            ), above (oid) AS (
              SELECT ?::text::regclass::oid UNION SELECT inhparent FROM pg_inherits JOIN above ON inhrelid = above.oid)
            SELECT nspname, c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
              JOIN pg_class owners ON owners.relnamespace = n.oid AND owners.relname = ?
            WHERE c.oid IN (TABLE below UNION TABLE above) AND c.oid <> ?::text::regclass
              AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(owners.oid, 'SELECT')""";

    private final String outboxName;

    PostgresStateTables(OutboxTable<?> table, SourceConfig config) {
        super(table, config);
        this.outboxName = table.name().sql();
    }

    @Override
    protected List<TableName> overlapping(Connection connection) throws SQLException {
        return Sql.query(
                connection,
                RELATIVES,
                row -> new TableName(List.of(row.getString(1), row.getString(2))),
                outboxName,
                outboxName,
                owners.parts().get(1),
                outboxName);
    }

    @Override
    protected List<String> definitions() {
        return List.of(
                "CREATE TABLE IF NOT EXISTS " + owners.sql() + " (outbox text PRIMARY KEY, connector text NOT NULL)",
                "CREATE TABLE IF NOT EXISTS " + batches.sql() + " (id text PRIMARY KEY, outbox text NOT NULL,"
                        + " keys text[] NOT NULL, read_at timestamptz NOT NULL DEFAULT now())");
    }

    @Override
    protected int insertOwner(Connection connection, String key, String value) throws SQLException {
        return Sql.execute(
                connection,
                "INSERT INTO " + owners.sql() + " (outbox, connector) VALUES (?, ?) ON CONFLICT DO NOTHING",
                key,
                value);
    }

    @Override
    protected String literal(Connection connection, String text) throws SQLException {
        return Sql.query(connection, "SELECT quote_literal(?::text)", row -> row.getString(1), text)
                .get(0);
    }

    @Override
    protected Object encode(List<List<String>> keys) {
        return keys.stream().map(key -> key.toArray(String[]::new)).toArray(String[][]::new);
    }

    @Override
    protected List<List<String>> decode(ResultSet row) throws SQLException {
        return Stream.of((String[][]) row.getArray(1).getArray())
                .map(Arrays::asList)
                .toList();
    }
}
