package io.effectivelyonce.source.mysql;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlSessions;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Outboxes in MySQL and MariaDB. */
public final class MySqlDialect implements Dialect {
    private static final int READ_ONLY = 1290;

    private static final Duration LOCK_WAIT = Duration.ofSeconds(3);

    /** The transaction of a frozen worker would hold up an ALTER TABLE, behind which all inserts wait. */
    private static final Duration IDLE = Duration.ofSeconds(10);

    /** Takes the schema (null for the current one) and the table, and returns both as the server compares them. */
    private static final String NAME = """
            SELECT if(@@lower_case_table_names, lower(s), s), if(@@lower_case_table_names, lower(t), t)
            FROM (SELECT coalesce(?, database()) AS s, ? AS t) configured""";

    /**
     * The server shows the code of a trigger, and MySQL the trigger itself, only to a user with the privilege TRIGGER.
     */
    private static final String TRIGGERS = "SELECT action_statement FROM information_schema.triggers"
            + " WHERE event_object_schema = ? AND event_object_table = ? AND action_timing = 'BEFORE' AND event_manipulation <> 'DELETE'";

    /** Takes a schema and a table, and returns the name, parent schema and parent table of each cascading key. */
    private static final String CASCADES = "SELECT constraint_name, unique_constraint_schema, referenced_table_name"
            + " FROM information_schema.referential_constraints WHERE constraint_schema = ? AND table_name = ? AND delete_rule = 'CASCADE'";

    private static final String DEFINITION_DIGEST =
            "SELECT json_array(column_name, column_type, is_nullable, column_key, extra) FROM information_schema.columns"
                    + MySqlCatalog.OF_TABLE + " ORDER BY ordinal_position";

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

    /** The server's own error is not enough: an administrator may write in spite of the setting. */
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
        TableName name = fullName(connection, config.table());
        MySqlTableDescription description = new MySqlTableDescription(connection, name);
        Indexes indexes = Indexes.of(description.indexes());
        List<Optional<String>> triggers = Sql.query(
                connection,
                TRIGGERS,
                row -> Optional.ofNullable(row.getString(1)),
                name.parts().toArray());
        List<MySqlColumn> columns = description.columns().stream()
                .map(column -> column(column, indexes, triggers))
                .toList();
        Optional<String> cascade = config.retentionMs() < 0
                ? Optional.empty()
                : cascade(connection, name.parts(), name.parts(), new HashSet<>());
        OutboxTable<MySqlColumn> table = OutboxTable.of(name, columns, cascade, config);
        Optional<String> problem = MySqlCatalog.engineProblem(connection, name)
                .map(text ->
                        text + " while the application is stopped, or use an online schema change tool: the statement"
                                + " blocks inserts")
                .or(() -> keyProblem(table));
        if (problem.isPresent()) {
            throw new OptionException(SourceOptions.TABLE, problem.get());
        }
        return new MySqlOutbox(mariaDb ? "mariadb" : "mysql", table, indexes, config);
    }

    @Override
    public List<String> definitionDigest(Connection connection, TableName table) throws SQLException {
        return MySqlCatalog.about(connection, table, DEFINITION_DIGEST);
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

    /** A foreign key of a table that cascades from the outbox, directly or through other tables. */
    private static Optional<String> cascade(
            Connection connection, List<String> table, List<String> outbox, Set<List<String>> seen)
            throws SQLException {
        List<Map.Entry<String, List<String>>> keys = Sql.query(
                connection,
                CASCADES,
                row -> Map.entry(row.getString(1), List.of(row.getString(2), row.getString(3))),
                table.toArray());
        for (Map.Entry<String, List<String>> key : keys) {
            List<String> parent = key.getValue();
            if (parent.equals(outbox)
                    || (seen.add(parent)
                            && cascade(connection, parent, outbox, seen).isPresent())) {
                return Optional.of(key.getKey());
            }
        }
        return Optional.empty();
    }

    /** A trigger can set only a column that its code names. If the code is hidden, that may be any column. */
    private static boolean maySet(Optional<String> trigger, String column) {
        return trigger.map(code ->
                        code.isEmpty() || code.toLowerCase(Locale.ROOT).contains(column.toLowerCase(Locale.ROOT)))
                .orElse(true);
    }

    private static MySqlColumn column(Column column, Indexes indexes, List<Optional<String>> triggers) {
        String name = column.name();
        String preset = column.defaultValue().orElse("");
        return new MySqlColumn(
                name,
                column.declared(),
                MySqlTypeFamily.of(column.declared()),
                !column.notNull(),
                indexes.primaryKey().contains(name),
                column.isAutoIncrement() || preset.contains("uuid_short()") || preset.startsWith("nextval("),
                !preset.matches("|0|b'0'")
                        || column.extra().contains("on update")
                        || triggers.stream().anyMatch(trigger -> maySet(trigger, name)),
                column.extra().contains("virtual"));
    }

    private static Optional<String> keyProblem(OutboxTable<MySqlColumn> table) {
        return table.key().stream()
                .filter(column -> !column.isExact())
                .findFirst()
                .map(column -> "rows can't be found again by column " + column.name() + " of type " + column.declared()
                        + "; use integers, text, bytes or times in the primary key");
    }

    @Override
    public Map<String, String> hints() {
        String index = "create the index that the task logged at startup";
        return Map.of(
                "1969", index, "3024", index, "1153", "raise max_allowed_packet, or lower " + SourceOptions.BATCH_SIZE);
    }
}
