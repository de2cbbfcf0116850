package io.effectivelyonce.source.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import io.effectivelyonce.postgres.PostgresTableDescription.Entry;
import io.effectivelyonce.postgres.PostgresTableDescription.Identity;
import io.effectivelyonce.postgres.PostgresTableDescription.UniqueIndex;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Outboxes in PostgreSQL. */
public final class PostgresDialect implements Dialect {
    /**
     * Each transaction sets these, because a pooler may give it any session. Row security must fail instead of hiding
     * rows. Statistics never know the current backlog, so scans of the table are ruled out. Unlike a bitmap scan, an
     * index scan also records which entries are dead, so that the next poll skips them. Setting a row as published must
     * survive a crash of the server.
     */
    private static final String SETTINGS = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            SELECT set_config('lock_timeout', '3s', true), set_config('statement_timeout', '60s', true),
              set_config('idle_in_transaction_session_timeout', '10s', true), set_config('timezone', 'UTC', true),
              set_config('row_security', 'off', true), set_config('jit', 'off', true),
              set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
              set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true)""";

    /** Finds a table whose name differs only in case. It takes the full name, the table, and the schema or null. */
    private static final String OTHER_SPELLING = """
            SELECT format('%I.%I', nspname, relname) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE to_regclass(?) IS NULL AND relkind IN ('r', 'p') AND lower(relname) = lower(?)
              AND coalesce(lower(nspname) = lower(?::text), nspname = ANY (current_schemas(false)))""";

    /** The outbox with its partitions and the tables that inherit from it. */
    static final String FAMILY = """
            WITH RECURSIVE family (oid) AS (
              SELECT ?::text::regclass::oid UNION SELECT inhrelid FROM pg_inherits JOIN family ON inhparent = family.oid)
            """;

    /** A foreign key of the outbox that cascades from the outbox itself, directly or through other tables. */
    private static final String CASCADE = FAMILY + """
            , causes (own_key, parent) AS (
              SELECT conname, confrelid FROM pg_constraint WHERE confdeltype = 'c' AND conrelid IN (TABLE family)
              UNION SELECT own_key, confrelid FROM pg_constraint JOIN causes ON conrelid = parent WHERE confdeltype = 'c')
            SELECT own_key::text FROM causes WHERE parent IN (TABLE family) ORDER BY 1 LIMIT 1""";

    /** Returns for each trigger whether it runs before each inserted row (type 7), and its code with its arguments. */
    private static final String TRIGGERS = FAMILY + """
            SELECT DISTINCT tgtype & 7 = 7, prosrc || encode(tgargs, 'escape') FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid
            WHERE tgrelid IN (TABLE family) AND NOT tgisinternal AND tgenabled <> 'D'""";

    /** The transactions that wrote the catalog's rows for the table's columns and constraints. */
    private static final String DEFINITION_DIGEST = """
            SELECT concat_ws(' ', attrelid, attnum, xmin) FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0
            UNION ALL SELECT concat_ws(' ', oid, xmin) FROM pg_constraint WHERE conrelid = to_regclass(?) ORDER BY 1""";

    private record Trigger(boolean beforeInsert, String code) {
        /**
         * A trigger that runs before each insert may set any column. Any other trigger may set the columns that its
         * code names.
         */
        boolean maySet(String column) {
            return beforeInsert || code.toLowerCase(Locale.ROOT).contains(column.toLowerCase(Locale.ROOT));
        }
    }

    @Override
    public void begin(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        Sql.execute(connection, SETTINGS);
    }

    @Override
    public void limitStatements(Connection connection, Duration limit) throws SQLException {
        Sql.run(connection, "SET LOCAL statement_timeout = " + limit.toMillis());
    }

    @Override
    public void requirePrimary(Connection connection) throws SQLException {
        if (Catalog.isReadOnly(connection)) {
            throw new SQLException("the server accepts no writes", "25006");
        }
    }

    /** Names without quotes are folded to lower case, but Prisma and Entity Framework create tables with capitals. */
    private static void refuseOtherSpelling(Connection connection, TableName table) throws SQLException {
        Optional<String> meant = Sql.text(
                connection,
                OTHER_SPELLING,
                table.sql(),
                table.simpleName(),
                table.schema().orElse(null));
        if (meant.isPresent()) {
            throw new OptionException(
                    SourceOptions.TABLE,
                    "there is no such table as " + table + ". Capitals need double quotes; set " + SourceOptions.TABLE
                            + "=" + meant.get());
        }
    }

    @Override
    public Outbox describe(Connection connection, SourceConfig config) throws SQLException {
        PostgresTableDescription description =
                new PostgresTableDescription(connection, config.table().sql());
        Optional<Entry> entry = description.entry();
        if (entry.isEmpty()) {
            refuseOtherSpelling(connection, config.table());
            // The server's own error for the missing table is reported.
            Sql.text(connection, "SELECT ?::text::regclass", config.table().sql());
            throw new SQLException("the table was created while it was being read", "40001");
        }
        TableName name = entry.get().name();
        List<String> key = description.uniqueIndexes().stream()
                .filter(UniqueIndex::primary)
                .flatMap(index -> index.columns().stream())
                .toList();
        List<Trigger> triggers =
                Sql.query(connection, TRIGGERS, row -> new Trigger(row.getBoolean(1), row.getString(2)), name.sql());
        List<PostgresColumn> columns = description.columns().stream()
                .map(column -> column(column, key, triggers))
                .toList();
        Optional<String> cascade =
                config.retentionMs() < 0 ? Optional.empty() : Sql.text(connection, CASCADE, name.sql());
        return new PostgresOutbox(
                connection.getCatalog(),
                OutboxTable.of(name, columns, cascade, config),
                entry.get().inherited(),
                config);
    }

    @Override
    public List<String> definitionDigest(Connection connection, TableName table) throws SQLException {
        return Sql.texts(connection, DEFINITION_DIGEST, table.sql(), table.sql());
    }

    private static PostgresColumn column(Column column, List<String> key, List<Trigger> triggers) {
        String preset = column.defaultValue().isEmpty() ? column.domainDefault() : column.defaultValue();
        boolean hasDefault = column.identity() == Identity.NONE && !preset.matches("(?s)|(NULL|false).*");
        return new PostgresColumn(
                column.name(),
                column.type().name(),
                column.type().declared(),
                column.type().modifier(),
                !column.notNull(),
                key.contains(column.name()),
                column.defaultValue().startsWith("nextval("),
                hasDefault || triggers.stream().anyMatch(trigger -> trigger.maySet(column.name())));
    }

    @Override
    public Optional<String> closedSchema(Connection connection, TableName table) throws SQLException {
        return Sql.text(
                connection,
                "SELECT quote_ident(nspname) FROM pg_namespace WHERE nspname = ? AND NOT has_schema_privilege(oid, 'USAGE')",
                table.schema().orElse(""));
    }

    @Override
    public Map<String, String> hints() {
        return Map.of("57014", "create the index that the task logged at startup");
    }
}
