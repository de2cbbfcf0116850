package io.effectivelyonce.source.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.postgres.Catalog;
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
import java.util.Map;
import java.util.Optional;

/** Outboxes in PostgreSQL. */
public final class PostgresDialect implements Dialect {
    /**
     * Each transaction sets these, because a pooler may give it any session. Row security must fail instead of hiding rows. Statistics
     * never know the current backlog, so scans of the table are ruled out. Unlike a bitmap scan, an index scan also notes which entries
     * are dead, so that the next poll skips them. A mark must survive a crash of the server.
     */
    private static final String SETTINGS = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            SELECT set_config('lock_timeout', '3s', true), set_config('statement_timeout', '60s', true),
              set_config('idle_in_transaction_session_timeout', '10s', true), set_config('timezone', 'UTC', true),
              set_config('row_security', 'off', true), set_config('jit', 'off', true),
              set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
              set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true)""";

    private static final String NAME = """
            SELECT nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE c.oid = ?::text::regclass""";
    private static final String OTHER_SPELLING = """
            SELECT format('%I.%I', nspname, relname) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE to_regclass(?) IS NULL AND relkind IN ('r', 'p') AND lower(relname) = lower(?)
              AND coalesce(lower(nspname) = lower(?::text), nspname = ANY (current_schemas(false)))""";
    private static final String READ_ONLY =
            "SELECT pg_is_in_recovery() OR current_setting('transaction_read_only')::boolean";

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

    private static final String INHERITED =
            "SELECT EXISTS (SELECT FROM pg_inherits JOIN pg_class c ON c.oid = inhparent"
                    + " WHERE inhparent = ?::text::regclass AND relkind = 'r')";

    /** A trigger may set any column if it runs before each inserted row (type 7), and otherwise those that its code or arguments name. */
    private static final String COLUMNS = FAMILY + """
            SELECT attname, coalesce(base.typname, t.typname), format_type(atttypid, atttypmod),
              greatest(atttypmod, t.typtypmod), NOT attnotnull,
              EXISTS (SELECT FROM pg_constraint WHERE conrelid = attrelid AND contype = 'p' AND attnum = ANY (conkey)),
              attidentity <> '' OR coalesce(pg_get_expr(adbin, adrelid), '') LIKE 'nextval(%',
              coalesce(pg_get_expr(adbin, adrelid), t.typdefault, 'NULL') !~ '^(NULL|false)' OR EXISTS (
                SELECT FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid
                WHERE tgrelid IN (TABLE family) AND NOT tgisinternal AND tgenabled <> 'D'
                  AND (tgtype & 7 = 7 OR strpos(lower(prosrc || encode(tgargs, 'escape')), lower(attname::text)) > 0))
            FROM pg_attribute JOIN pg_type t ON t.oid = atttypid LEFT JOIN pg_type base ON base.oid = t.typbasetype
              LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
            WHERE attrelid = ?::text::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum""";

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
        if (Catalog.isTrue(connection, READ_ONLY)) {
            throw new SQLException("the server accepts no writes", "25006");
        }
    }

    /** Names without quotes are folded to lower case, but Prisma and Entity Framework create tables with capitals. */
    private static void refuseOtherSpelling(Connection connection, TableName table) throws SQLException {
        List<String> parts = table.parts();
        Optional<String> meant = Sql.text(
                connection,
                OTHER_SPELLING,
                table.sql(),
                parts.get(parts.size() - 1),
                parts.size() == 2 ? parts.get(0) : null);
        if (meant.isPresent()) {
            throw new OptionException(
                    SourceOptions.TABLE,
                    "there is no such table as " + table + ". Capitals need double quotes; set " + SourceOptions.TABLE
                            + "=" + meant.get());
        }
    }

    @Override
    public Outbox describe(Connection connection, SourceConfig config) throws SQLException {
        refuseOtherSpelling(connection, config.table());
        TableName name = Sql.query(
                        connection,
                        NAME,
                        row -> new TableName(List.of(row.getString(1), row.getString(2))),
                        config.table().sql())
                .get(0);
        List<PostgresColumn> columns = Sql.query(
                connection,
                COLUMNS,
                row -> new PostgresColumn(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getInt(4),
                        row.getBoolean(5),
                        row.getBoolean(6),
                        row.getBoolean(7),
                        row.getBoolean(8)),
                name.sql(),
                name.sql());
        Optional<String> cascade =
                config.retentionMs() < 0 ? Optional.empty() : Sql.text(connection, CASCADE, name.sql());
        return new PostgresOutbox(
                connection.getCatalog(),
                OutboxTable.of(name, columns, cascade, config),
                Catalog.isTrue(connection, INHERITED, name.sql()),
                config);
    }

    @Override
    public Optional<String> closedSchema(Connection connection, TableName table) throws SQLException {
        return Sql.text(
                connection,
                "SELECT quote_ident(nspname) FROM pg_namespace WHERE nspname = ? AND NOT has_schema_privilege(oid, 'USAGE')",
                table.parts().size() == 2 ? table.parts().get(0) : "");
    }

    @Override
    public Map<String, String> hints() {
        return Map.of("57014", "create the index that the log has named at the task's start");
    }
}
