package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.postgres.statement.SqlFragments;
import io.effectivelyonce.jdbc.table.DeletedRowsTable;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.postgres.PostgresDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The table of deleted rows in PostgreSQL, which stores their versions. Users may rely on its layout:
 * {@code table_name} is the target table's name in SQL with its schema, and {@code row_key} is a JSON array of the
 * key's values in the order of the key.
 *
 * <p>All statements take the values of a key as the text columns {@code s.c0}, {@code s.c1} and so on.
 */
final class PostgresDeletedRowsTable extends DeletedRowsTable {

    /**
     * Normalizes key values for the JSON array if their text depends on the session or differs between equal values.
     */
    private static final Map<String, Function<String, String>> COMPARABLE = Map.of(
            "timestamptz", key -> "(" + key + " AT TIME ZONE 'UTC')",
            "citext", key -> "lower(" + key + "::text)",
            "bpchar", key -> "rtrim(" + key + "::text)");

    /**
     * Takes this table and a target table. A superuser counts only as this table's owner, because every server has one.
     */
    private static final String MAY_CONCERN = """
            SELECT 1 FROM pg_class c WHERE c.oid = to_regclass(?) AND (has_table_privilege(c.oid, 'SELECT') OR EXISTS (
              SELECT FROM pg_roles r WHERE (r.oid = c.relowner OR (r.rolcanlogin AND NOT r.rolsuper))
                AND has_table_privilege(r.oid, c.oid, 'INSERT') AND has_table_privilege(r.oid, to_regclass(?), 'DELETE')))""";

    private final Connection connection;
    private final LockTimeout lockTimeout;

    PostgresDeletedRowsTable(Connection connection, TableConfig config, LockTimeout lockTimeout) {
        super(new PostgresDatabase(), config);
        this.connection = connection;
        this.lockTimeout = lockTimeout;
    }

    @Override
    protected List<String> definitions() {
        return List.of("CREATE TABLE IF NOT EXISTS " + name.sql()
                + " (table_name text NOT NULL, row_key jsonb NOT NULL, version bigint NOT NULL, deleted_at timestamptz NOT"
                + " NULL DEFAULT now(), PRIMARY KEY (table_name, row_key))");
    }

    @Override
    protected boolean mayConcern(Collection<TableName> targets) throws SQLException {
        for (TableName target : targets) {
            if (Sql.text(connection, MAY_CONCERN, name.sql(), target.sql()).isPresent()) {
                return true;
            }
        }
        return false;
    }

    @Override
    protected List<String> columns() {
        return List.of("table_name text", "row_key jsonb", "version bigint");
    }

    @Override
    public void lock(TableDefinition table, boolean exclusive) throws SQLException {
        Sql.execute(connection, "SELECT " + lock("?", exclusive), table.sql());
    }

    /**
     * Returns the function call that takes the advisory lock for a target table. The argument is an SQL expression for
     * the table's name. The hashed text must never change, because tasks of different releases have to take the same
     * lock.
     */
    static String lock(String table, boolean exclusive) {
        return (exclusive ? "pg_advisory_xact_lock" : "pg_advisory_xact_lock_shared")
                + "(hashtextextended('effectively once guards ' || " + table + ", 0))";
    }

    /**
     * Joins all keys to the table at once. This join and {@link #versionSubquery} must find the same entries. Otherwise
     * a deleted row could reappear. The column {@code ord} is the position of a change, counted from 1.
     */
    @Override
    protected List<OptionalLong> versions(List<EncodedChange> rows) throws SQLException {
        int size = rows.get(0).key().size();
        String sql = "SELECT a.ord, g.version FROM (SELECT ord, " + key(rows.get(0)) + " AS row_key FROM "
                + SqlFragments.numberedRows(size, "s") + ") a JOIN " + name.sql()
                + " AS g ON g.table_name = ? AND g.row_key = a.row_key";
        List<OptionalLong> versions = new ArrayList<>(Collections.nCopies(rows.size(), OptionalLong.empty()));
        Sql.RowUser add = found -> versions.set(found.getInt("ord") - 1, OptionalLong.of(found.getLong("version")));
        String table = rows.get(0).definition().sql();
        Sql.forEach(connection, sql, add, SqlFragments.arguments(connection, rows, EncodedChange::key, table));
        return versions;
    }

    /**
     * Returns a subquery for the version with which one row was last deleted, which returns null if none is stored. It
     * must find the same entry as the join in {@link #versions}.
     *
     * @param tableNameSql an SQL expression for the target table's name
     * @param keyNames the key columns, whose values the surrounding query provides as {@code s.c0}, {@code s.c1} and so
     *     on
     */
    static String versionSubquery(
            TableName deletedRowsTable, String tableNameSql, TableDefinition table, List<String> keyNames) {
        return "(SELECT version FROM " + deletedRowsTable.sql() + " WHERE table_name = " + tableNameSql
                + " AND row_key = " + key(table, keyNames) + ")";
    }

    @Override
    public void saveVersions(List<EncodedChange> deleted) throws SQLException {
        // The batch's short lock timeout ends here, because the user may have given this table a trigger too.
        lockTimeout.restore();
        int size = deleted.get(0).key().size();
        // The version follows the values of the key.
        String rows = "written_table.name, " + key(deleted.get(0)) + ", s.c" + size + "::bigint FROM "
                + SqlFragments.rows(size + 1, "s") + ", (SELECT ?::text) AS written_table (name)";
        String table = deleted.get(0).definition().sql();
        Sql.execute(
                connection,
                save(name, rows),
                SqlFragments.arguments(connection, deleted, PostgresDeletedRowsTable::keyAndVersion, table));
    }

    /**
     * Returns the statement that stores versions of deleted rows.
     *
     * @param rows the rest of a query after SELECT, whose columns are the target table's name, the key and the version
     */
    static String save(TableName deletedRowsTable, String rows) {
        return "INSERT INTO " + deletedRowsTable.sql() + " AS g (table_name, row_key, version) SELECT " + rows
                + " ORDER BY 2 ON CONFLICT (table_name, row_key) DO UPDATE SET version = EXCLUDED.version, deleted_at = now()"
                + " WHERE g.version < EXCLUDED.version";
    }

    /**
     * Returns the statement that stores each entry again under its new key, if the new type changes the key's JSON. In
     * JSON, all numbers have one form, and so have all strings. A date or a time has the form of its type.
     */
    @Override
    protected Optional<String> fixForNewKeyType(TableDefinition table, List<String> key, String column, String type)
            throws SQLException {
        String oldType = table.column(column).type().name();
        boolean changesForm = type.equals("text")
                ? oldType.matches("int\\d|float\\d|numeric|bool")
                : oldType.equals("date") || type.equals("interval");
        String anyEntry = "SELECT quote_literal(table_name) FROM " + name.sql() + " WHERE table_name = ? LIMIT 1";
        Optional<String> literal = changesForm ? Sql.text(connection, anyEntry, table.sql()) : Optional.empty();
        int position = key.indexOf(column);
        // A timestamp with a time zone is stored as its time in UTC.
        String converted = "to_jsonb((row_key ->> " + position + ")::" + type.replace("timestamptz", "timestamp") + ")";
        return literal.map(tableName -> "First run: INSERT INTO " + name.sql()
                + " (table_name, row_key, version) SELECT table_name, jsonb_set(row_key, '{" + position + "}', "
                + converted
                + "), version FROM " + name.sql() + " WHERE table_name = " + tableName + " ON CONFLICT DO NOTHING");
    }

    private static List<String> keyAndVersion(EncodedChange row) {
        List<String> values = new ArrayList<>(row.key());
        values.add(Long.toString(row.version().orElseThrow()));
        return values;
    }

    private static String key(EncodedChange row) {
        return key(row.definition(), row.keyNames());
    }

    /** Returns the SQL expression that builds the JSON array of a key's values. */
    static String key(TableDefinition table, List<String> names) {
        return "jsonb_build_array("
                + SqlFragments.listed(names.size(), i -> {
                    TableDefinition.ColumnShape column = table.column(names.get(i));
                    return COMPARABLE
                            .getOrDefault(column.type().name(), Function.identity())
                            .apply(KeyComparison.given(table, names.get(i), i));
                })
                + ")";
    }
}
