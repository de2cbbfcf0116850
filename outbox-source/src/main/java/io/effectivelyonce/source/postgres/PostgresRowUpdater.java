package io.effectivelyonce.source.postgres;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.RowUpdater;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Marks rows as published in PostgreSQL, locating them by primary key. The statement is, for example:
 *
 * <pre>
 * UPDATE outbox SET published_at = now()
 * WHERE (id) = ANY (?::text[]::uuid[])                                        -- the keys
 *   AND CASE WHEN true AND xmin::text IN (SELECT unnest(?::text[])) THEN true -- the transaction ids
 *       ELSE NOT is_published AND row_digest IN (SELECT unnest(?::text[])) END -- the digests
 * </pre>
 *
 * <p>A key alone doesn't identify a row, because after a failover a serial key can belong to another event. So a row
 * must also be unchanged since it was read, which its <i>digest</i> shows: a hash of its key and of the values in its
 * record. A row is <i>pending</i> if it meets the outbox's condition for unpublished rows, and <i>waiting</i> if it is
 * also due.
 *
 * <p>CASE and coalesce hide all conditions but the key from the planner, which would otherwise scan the index of all
 * pending rows.
 *
 * <p>An unchanged {@code xmin} is a shortcut that saves computing a row's digest again. Transaction IDs repeat after a
 * failover, so the caller leaves them empty unless the server still has the batch that the source stored when it read
 * the rows.
 */
final class PostgresRowUpdater implements RowUpdater {
    /** The condition that a row is as it was read; {@link #isAsRead} names its three parts. */
    private static final String AS_READ =
            "CASE WHEN %s AND xmin::text IN (SELECT unnest(?::text[])) THEN true ELSE %s AND %s IN (SELECT unnest(?::text[])) END";

    private final OutboxTable<PostgresColumn> table;
    private final boolean inherited;
    /** The UPDATE or DELETE without its WHERE clause. */
    private final String change;

    private final String selectKeys;
    /** The beginning of a WHERE clause, which ends with AND. */
    private final String hasKey;

    /**
     * @param inherited whether other tables inherit from the outbox. One transaction can then write a key twice, so the
     *     shortcut by {@code xmin} is off: a row must have its digest and still wait.
     * @param deletes whether a published row is deleted instead of updated
     */
    PostgresRowUpdater(OutboxTable<PostgresColumn> table, boolean inherited, boolean deletes) {
        String name = table.name().sql();
        this.table = table;
        this.inherited = inherited;
        this.change = deletes
                ? "DELETE FROM " + name
                : "UPDATE " + name + " SET " + table.rows().publishingAssignments();
        this.selectKeys = "SELECT " + table.keySelected() + " FROM " + name;
        this.hasKey = " WHERE (" + table.keySql() + ") " + amongKeys(table.key()) + " AND ";
    }

    /**
     * The comparison with the keys, which arrive as an array of texts for each column. The general form casts each text
     * by itself, because there are no arrays of arrays, and because unnest would split a composite value.
     */
    private static String amongKeys(List<PostgresColumn> key) {
        if (key.size() == 1 && !key.get(0).declared().endsWith("[]")) {
            return "= ANY (?::text[]::" + key.get(0).declared() + "[])";
        }
        return key.stream()
                .map(column -> "unnest(?::text[])::" + column.declared())
                .collect(joining(", ", "IN (SELECT ", ")"));
    }

    /**
     * An expression for the digest of a row, from those of its values. The hashes are combined by XOR ({@code #}). A
     * null adds nothing, and each position has its own seed, so that swapped values give another digest.
     */
    static String digest(List<String> values) {
        return IntStream.range(0, values.size())
                .mapToObj(i ->
                        "coalesce(hashtextextended((" + values.get(i) + ")::text COLLATE \"C\", " + (i + 1) + "), 0)")
                .collect(joining(" # ", "to_hex(", ")"));
    }

    @Override
    public int setAsPublished(Connection connection, ReadRows rows) throws SQLException {
        return Sql.execute(connection, change + hasKey + isAsRead(rows), arguments(rows));
    }

    @Override
    public List<List<String>> unchanged(Connection connection, ReadRows rows) throws SQLException {
        return Sql.query(connection, selectKeys + hasKey + isAsRead(rows), table::readKey, arguments(rows));
    }

    @Override
    public List<List<String>> pending(Connection connection, List<List<String>> keys) throws SQLException {
        return Sql.query(
                connection,
                selectKeys + hasKey + isPending(),
                table::readKey,
                keyArrays(keys).toArray());
    }

    private String isPending() {
        return "coalesce(" + table.rows().pending() + ", false)";
    }

    /**
     * Returns the condition that follows the keys. It has two parameters if the rows have digests, and otherwise none:
     * a batch that an early release has stored has only keys.
     */
    private String isAsRead(ReadRows rows) {
        if (!rows.hasDigests()) {
            return isPending();
        }
        boolean mayUseXmin = !inherited;
        String isUnpublished = inherited
                ? "coalesce(" + table.rows().waiting() + ", false)"
                : "NOT " + table.published().condition();
        // If a column of the digests is gone, no digest matches.
        String digest = table.columns(rows.columns())
                .map(columns ->
                        digest(columns.stream().map(PostgresColumn::selected).toList()))
                .orElse("NULL::text");
        return AS_READ.formatted(mayUseXmin, isUnpublished, digest);
    }

    /** Returns the arguments of {@link #hasKey}, and then those of {@link #isAsRead}. */
    private Object[] arguments(ReadRows rows) {
        Stream<String[]> transactionIdsAndDigests = Stream.of(
                rows.ids().stream().map(ReadRows.Id::transactionId).distinct().toArray(String[]::new),
                rows.ids().stream().map(ReadRows.Id::digest).toArray(String[]::new));
        return Stream.concat(keyArrays(rows.keys()), rows.hasDigests() ? transactionIdsAndDigests : Stream.empty())
                .toArray();
    }

    /** One array for each column of the primary key. */
    private Stream<String[]> keyArrays(List<List<String>> keys) {
        return IntStream.range(0, table.key().size())
                .mapToObj(column -> keys.stream()
                        .map(key -> key.get(column))
                        .map(table.key().get(column)::keyArgument)
                        .toArray(String[]::new));
    }
}
