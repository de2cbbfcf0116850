package io.effectivelyonce.source.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlSessions;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Outboxes in MySQL and MariaDB. */
public final class MySqlDialect implements Dialect {
    private static final int READ_ONLY = 1290;

    private static final Duration LOCK_WAIT = Duration.ofSeconds(3);

    /** The transaction of a frozen worker would hold up an ALTER TABLE, behind which all inserts wait. */
    private static final Duration IDLE = Duration.ofSeconds(10);

    private static final String NAME = """
            SELECT if(@@lower_case_table_names, lower(s), s), if(@@lower_case_table_names, lower(t), t)
            FROM (SELECT coalesce(?, database()) AS s, ? AS t) configured""";

    /** Every connection is at READ COMMITTED, which takes no gap locks. */
    @Override
    public void begin(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            MySqlSessions.limit(connection, LOCK_WAIT, IDLE);
            limitStatements(connection, STATEMENT);
            connection.setAutoCommit(false);
        }
    }

    @Override
    public void limitStatements(Connection connection, Duration limit) throws SQLException {
        Sql.execute(
                connection,
                MySqlSessions.isMariaDb(connection)
                        ? "SET max_statement_time = " + limit.toSeconds()
                        : "SET max_execution_time = " + limit.toMillis());
    }

    /** The server's own refusal is not enough: an administrator may write in spite of the setting. */
    @Override
    public void requirePrimary(Connection connection) throws SQLException {
        if (MySqlSessions.isReadOnly(connection)) {
            throw new SQLException("the server accepts no writes", "HY000", READ_ONLY);
        }
    }

    @Override
    public Outbox describe(Connection connection, SourceConfig config) throws SQLException {
        // without SELECT the catalog may show only some columns, and the table would seem not to fit
        Sql.run(connection, "SELECT 1 FROM " + config.table().sql() + " WHERE false");
        boolean mariaDb = MySqlSessions.isMariaDb(connection);
        Indexes indexes = Indexes.read(connection, config.table(), mariaDb);
        TableName name = fullName(connection, config.table());
        List<MySqlColumn> columns =
                Sql.query(connection, "SHOW COLUMNS FROM " + name.sql(), row -> column(row, indexes));
        OutboxTable<MySqlColumn> table = OutboxTable.of(name, columns, config);
        Optional<String> problem = MySqlCatalog.engineProblem(connection, name)
                .map(
                        text -> text
                                + " while the application is stopped, or use an online schema change tool: the statement stops inserts")
                .or(() -> keyProblem(table));
        if (problem.isPresent()) {
            throw new OptionException(SourceOptions.TABLE, problem.get());
        }
        return new MySqlOutbox(mariaDb ? "mariadb" : "mysql", table, indexes, config);
    }

    /** Where the server ignores the case of names, all spellings of an outbox must have one owner. */
    private static TableName fullName(Connection connection, TableName table) throws SQLException {
        return MySqlCatalog.about(
                        connection,
                        table,
                        NAME,
                        row -> new TableName(List.of(row.getString(1), row.getString(2)), IdentifierSyntax.MYSQL))
                .get(0);
    }

    private static MySqlColumn column(ResultSet row, Indexes indexes) throws SQLException {
        String name = row.getString("Field");
        String declared = new String(row.getBytes("Type"), UTF_8);
        byte[] given = row.getBytes("Default");
        String preset = given == null ? "" : new String(given, UTF_8);
        return new MySqlColumn(
                name,
                declared,
                MySqlType.of(declared),
                row.getString("Null").equals("YES"),
                indexes.primaryKey().contains(name),
                row.getString("Extra").contains("auto_increment") || preset.contains("uuid_short()"),
                !preset.isEmpty() || row.getString("Extra").contains("on update"),
                row.getString("Extra").contains("VIRTUAL"));
    }

    private static Optional<String> keyProblem(OutboxTable<MySqlColumn> table) {
        return table.key().stream()
                .filter(column -> !column.isExact())
                .findFirst()
                .map(column -> "rows can't be marked by column " + column.name() + " of type " + column.declared()
                        + "; use integers, text, bytes or times in the primary key");
    }

    @Override
    public Map<String, String> hints() {
        String index = "create the index that the log has named at the task's start";
        return Map.of(
                "1969", index, "3024", index, "1153", "raise max_allowed_packet, or lower " + SourceOptions.BATCH_SIZE);
    }
}
