package io.effectivelyonce.source.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.MySqlLiterals;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.StateTables;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The source's state tables in MySQL. Names are stored as bytes, because a collation could treat different names as
 * equal. A batch's keys are stored one per line, with their columns URL-encoded and separated by commas.
 */
final class MySqlStateTables extends StateTables {

    MySqlStateTables(OutboxTable<?> table, SourceConfig config) {
        super(table, config);
    }

    @Override
    protected List<String> definitions() {
        return List.of(
                "CREATE TABLE IF NOT EXISTS " + owners.sql()
                        + " (outbox varbinary(255) PRIMARY KEY, connector varbinary(4096) NOT NULL) ENGINE=InnoDB",
                "CREATE TABLE IF NOT EXISTS " + batches.sql()
                        + " (id varbinary(36) PRIMARY KEY, outbox varbinary(255) NOT NULL,"
                        + " `keys` longblob NOT NULL, read_at datetime NOT NULL DEFAULT CURRENT_TIMESTAMP) ENGINE=InnoDB");
    }

    @Override
    protected int insertOwner(Connection connection, String key, String value) throws SQLException {
        // of two connectors that start at the same time one gets a duplicate key, and finds the other at its next
        // attempt
        String insert =
                "INSERT INTO %1$s (outbox, connector) SELECT ?, ? FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM %1$s WHERE outbox = ?)";
        return Sql.execute(connection, insert.formatted(owners.sql()), key, value, key);
    }

    @Override
    protected String literal(Connection connection, String text) {
        return MySqlLiterals.of(text);
    }

    @Override
    protected Object encode(List<List<String>> keys) {
        return keys.stream()
                .map(key ->
                        key.stream().map(part -> URLEncoder.encode(part, UTF_8)).collect(joining(",", "", "\n")))
                .collect(joining());
    }

    @Override
    protected List<List<String>> decode(ResultSet row) throws SQLException {
        return new String(row.getBytes(1), UTF_8)
                .lines()
                .map(line -> Stream.of(line.split(",", -1))
                        .map(part -> URLDecoder.decode(part, UTF_8))
                        .toList())
                .toList();
    }
}
