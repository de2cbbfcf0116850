package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.statement.SqlFragments;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.RowState;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Reads the existence and versions of rows. If it locks them, it does so in the order of their keys to avoid deadlocks.
 */
final class PostgresRowStateReader {
    private final Connection connection;
    private final Optional<String> versionColumn;
    private final Optional<String> softDeleteColumn;
    private final String lockClause;

    PostgresRowStateReader(Connection connection, TableConfig config) {
        this.connection = connection;
        this.versionColumn = config.versioning().map(TableConfig.Versioning::column);
        this.softDeleteColumn = config.softDeleteColumn();
        this.lockClause = config.deletes().isPresent() ? " FOR UPDATE OF t" : " FOR NO KEY UPDATE OF t";
    }

    /** Returns the states of rows in the order of the changes, which have one table and the same key columns. */
    List<RowState> read(List<EncodedChange> rows, boolean lock) throws SQLException {
        return Sql.query(
                connection,
                sql(rows.get(0), lock ? lockClause : ""),
                row -> new RowState(
                        row.getLong(1), row.getBoolean(2), row.getBoolean(4), version(row), OptionalLong.empty()),
                SqlFragments.arguments(connection, rows, EncodedChange::key));
    }

    boolean hasRow(EncodedChange row, Optional<String> flag) throws SQLException {
        String sql = "SELECT 1 FROM " + row.definition().sql() + " AS o, "
                + SqlFragments.rows(row.key().size(), "s")
                + " WHERE " + RowLookup.equal(row.definition(), row.keyNames(), row.keyNames(), /* first= */ 0)
                + flag.map(name -> " AND o." + POSTGRES.quoted(name) + " IS NOT TRUE")
                        .orElse("") + " LIMIT 1";
        return Sql.text(connection, sql, SqlFragments.arguments(connection, List.of(row), EncodedChange::key))
                .isPresent();
    }

    private static OptionalLong version(ResultSet resultSet) throws SQLException {
        long version = resultSet.getLong(3);
        return resultSet.wasNull() ? OptionalLong.empty() : OptionalLong.of(version);
    }

    /**
     * Builds this query, here for the key {@code id}. The rank is the same for all spellings of one key.
     *
     * <pre>{@code
     * WITH requested AS (SELECT ord, s.c0::int AS k0 FROM unnest(?::text[]) WITH ORDINALITY AS s(c0, ord)),
     * held AS (SELECT t.id AS k0, t.version AS version, t.deleted IS TRUE AS marked FROM orders AS t
     *     JOIN (SELECT DISTINCT k0 FROM requested) a ON t.id = a.k0 ORDER BY t.id FOR UPDATE OF t)
     * SELECT dense_rank() OVER (ORDER BY requested.k0), held.k0 IS NOT NULL, held.version, held.marked
     * FROM requested LEFT JOIN held ON held.k0 = requested.k0 ORDER BY ord
     * }</pre>
     */
    private String sql(EncodedChange row, String locking) {
        int size = row.keyNames().size();
        String keyColumns = SqlFragments.listed(size, i -> "k" + i);
        String order = row.definition().orderOf(row.keyNames()).columns().stream()
                .map(key -> "t." + column(row, key.position()))
                .collect(Collectors.joining(", "));
        return "WITH requested AS (SELECT ord, "
                + SqlFragments.listed(
                        size,
                        i -> KeyComparison.given(
                                        row.definition(), row.keyNames().get(i), i) + " AS k" + i)
                + " FROM " + SqlFragments.numberedRows(size, "s") + "), held AS (SELECT "
                + SqlFragments.listed(size, i -> "t." + column(row, i) + " AS k" + i) + ", "
                + versionColumn.map(name -> "t." + POSTGRES.quoted(name)).orElse("NULL::bigint")
                + " AS version, "
                + softDeleteColumn
                        .filter(row.definition()::has)
                        .map(name -> "t." + POSTGRES.quoted(name) + " IS TRUE")
                        .orElse("false")
                + " AS marked FROM " + row.definition().sql() + " AS t JOIN (SELECT DISTINCT " + keyColumns
                + " FROM requested) a ON "
                + SqlFragments.joined(size, " AND ", i -> "t." + column(row, i) + " = a.k" + i) + " ORDER BY "
                + order + locking
                + ") SELECT dense_rank() OVER (ORDER BY " + SqlFragments.listed(size, i -> "requested.k" + i)
                + "), held.k0 IS NOT NULL, held.version, held.marked FROM requested LEFT JOIN held ON "
                + SqlFragments.joined(size, " AND ", i -> "held.k" + i + " = requested.k" + i) + " ORDER BY ord";
    }

    private static String column(EncodedChange row, int i) {
        return POSTGRES.quoted(row.keyNames().get(i));
    }
}
