package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.MySqlLiterals;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.encoding.JsonEncoder;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.table.DeletedRowsTable;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.mysql.MySqlDatabase;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The table of deleted rows in MySQL and MariaDB, which stores their versions, so that an older event can't restore a
 * deleted row. A <em>target table</em> is one that the sink writes, and an <em>entry</em> is the version of one of its
 * deleted rows.
 *
 * <p>{@code table_name} is the target table's name in SQL. It includes the database only if that differs from that of
 * the table of deleted rows, so that a dump can be restored under any name. {@code row_key} is a JSON array of the
 * key's encoded values, and is only for people to read.
 *
 * <p>A version is found by {@code key_hash}, the SHA-256 of the key's values in UTF-8, each preceded by its length in
 * bytes and a colon. {@link KeyNormalizer} maps the spellings that the table treats as equal, such as "A" and "a", to
 * one form. If that changes the key, the version is stored under both hashes: the normalized key finds other spellings,
 * and the original key survives a collation change. The row with the empty hash serves as the lock for its target
 * table.
 */
final class MySqlDeletedRowsTable extends DeletedRowsTable {
    /** A statement has at most this many hashes or rows. {@code runner.split} also limits its size in bytes. */
    private static final int MAX_ROWS = 500;

    private final SqlRunner runner;

    /** The quoted database of this table with a dot after it; null until {@link #nameOf} has read it. */
    private String databasePrefix;

    MySqlDeletedRowsTable(SqlRunner runner, TableConfig config) {
        super(new MySqlDatabase(), config);
        this.runner = runner;
    }

    @Override
    protected List<String> definitions() {
        return List.of("CREATE TABLE IF NOT EXISTS " + name.sql()
                + " (table_name varbinary(400) NOT NULL, key_hash varbinary(32) NOT NULL, row_key text NOT NULL,"
                + " version bigint NOT NULL, deleted_at datetime(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),"
                + " PRIMARY KEY (table_name, key_hash)) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4");
    }

    @Override
    protected List<String> columns() {
        return List.of(
                "table_name varbinary(400)",
                "key_hash varbinary(32)",
                "row_key text",
                "version bigint",
                "deleted_at datetime");
    }

    /** Taking the lock may insert the row that serves as the lock. */
    @Override
    protected String[] privilegesToRead() {
        return new String[] {"INSERT", "SELECT", "UPDATE"};
    }

    /**
     * Locks the target table's entries until the transaction ends. The exclusive lock is for deleting a row that
     * doesn't exist, and so can't be locked itself. The lock is taken on the row with the empty hash. If that row is
     * missing, it is inserted, which locks it exclusively. The row's date in the year 9999 keeps it from being deleted
     * together with old versions.
     *
     * <pre>{@code
     * SELECT key_hash, version FROM deleted_rows WHERE table_name = ? AND key_hash = '' LOCK IN SHARE MODE
     * INSERT INTO deleted_rows (table_name, key_hash, row_key, version, deleted_at)
     *     VALUES (?, '', '[]', 0, '9999-12-31') ON DUPLICATE KEY UPDATE version = 0
     * }</pre>
     */
    @Override
    public void lock(TableDefinition table, boolean exclusive) throws SQLException {
        BoundSql lockRow = selectWhereKeyHash(table).add("= '' " + (exclusive ? "FOR UPDATE" : "LOCK IN SHARE MODE"));
        if (!findsRow(lockRow)) {
            runner.update(insertUpToValues()
                    .bind(nameOf(table))
                    .add(", '', '[]', 0, '9999-12-31') ON DUPLICATE KEY UPDATE version = 0"));
        }
    }

    /**
     * Returns for each change the highest version that is stored under one of its hashes.
     *
     * <pre>{@code
     * SELECT key_hash, version FROM deleted_rows WHERE table_name = ? AND key_hash IN (x'1f...',x'a0...')
     * }</pre>
     */
    @Override
    protected List<OptionalLong> versions(List<EncodedChange> rows) throws SQLException {
        List<List<String>> hashes = hashes(rows);
        Map<String, Long> stored = new HashMap<>();
        for (List<String> part :
                runner.split(hashes.stream().flatMap(List::stream).distinct().toList(), MAX_ROWS, MySqlValues::size)) {
            runner.query(
                    selectWhereKeyHash(rows.get(0).definition()).add("IN (x'" + String.join("',x'", part) + "')"),
                    row -> stored.put(HexFormat.of().formatHex(row.getBytes(1)), row.getLong(2)));
        }
        return hashes.stream()
                .map(ofRow -> ofRow.stream()
                        .filter(stored::containsKey)
                        .mapToLong(stored::get)
                        .max())
                .toList();
    }

    /**
     * Stores each version under all hashes of its key, in the order of the hashes, so that all tasks lock the entries
     * in the same order.
     *
     * <pre>{@code
     * INSERT INTO deleted_rows (table_name, key_hash, row_key, version, deleted_at) VALUES
     * (?,?,?,?,now(6)),(?,?,?,?,now(6))     ON DUPLICATE KEY UPDATE version = greatest(version, VALUES(version)),
     * deleted_at = now(6)
     * }</pre>
     */
    @Override
    public void saveVersions(List<EncodedChange> deleted) throws SQLException {
        String table = nameOf(deleted.get(0).definition());
        List<List<String>> hashes = hashes(deleted);
        Map<String, List<Object>> rows = new TreeMap<>();
        for (int i = 0; i < deleted.size(); i++) {
            EncodedChange row = deleted.get(i);
            for (String hash : hashes.get(i)) {
                rows.put(
                        hash,
                        List.of(
                                table,
                                HexFormat.of().parseHex(hash),
                                JsonEncoder.of(/* schema= */ null, row.key()),
                                row.version().orElseThrow()));
            }
        }
        for (List<List<Object>> part : runner.split(List.copyOf(rows.values()), MAX_ROWS, RowStatementBuilder::size)) {
            BoundSql sql = insertUpToValues();
            sql.list(
                    part.size(),
                    /* separator= */ "),(",
                    i -> {
                        part.get(i).forEach(value -> sql.bind(value).add(","));
                        sql.add("now(6)");
                    });
            runner.update(sql.add(
                    ") ON DUPLICATE KEY UPDATE version = greatest(version, VALUES(version)), deleted_at = now(6)"));
        }
    }

    /**
     * Returns a fix if entries would no longer be found after a key column has got this type, because it spells the key
     * differently. Whole numbers and the family OTHER (such as enum) are spelled as their text, so they need no fix.
     * Only dates can be converted by a statement, because SQL can't spell a fraction as the sink does.
     */
    @Override
    protected Optional<String> fixForNewKeyType(TableDefinition table, List<String> key, String column, String type)
            throws SQLException {
        MySqlType oldType = (MySqlType) table.column(column).type();
        boolean changesEncoding = oldType.family() != MySqlType.Family.INTEGER
                && oldType.family() != MySqlType.Family.OTHER
                && oldType.family() != oldType.changedTo(type).family();
        if (!changesEncoding || !hasEntries(table)) {
            return Optional.empty();
        }
        return Optional.of(
                oldType.family() == MySqlType.Family.DATE
                        ? "First run: " + addMidnightSql(table, key, column)
                        : "Make sure that no older event is replayed or redriven");
    }

    private boolean hasEntries(TableDefinition table) throws SQLException {
        return findsRow(selectWhereKeyHash(table).add("<> '' LIMIT 1"));
    }

    private boolean findsRow(BoundSql query) throws SQLException {
        int rowsFound = runner.query(query, row -> {});
        return rowsFound != 0;
    }

    /**
     * Returns the statement that stores each entry again, with the date in this key column as its midnight. It computes
     * {@code key_hash} in SQL, and must agree with {@link #hash}.
     */
    private String addMidnightSql(TableDefinition table, List<String> key, String column) throws SQLException {
        List<String> values = new ArrayList<>();
        List<String> hashed = new ArrayList<>();
        for (int i = 0; i < key.size(); i++) {
            String stored = "json_unquote(json_extract(row_key, '$[" + i + "]'))";
            String value = key.get(i).equals(column) ? "concat(" + stored + ", ' 00:00:00')" : stored;
            values.add(value);
            hashed.add("octet_length(" + value + "), ':', " + value);
        }
        return "INSERT IGNORE INTO " + name.sql() + " (table_name, key_hash, row_key, version) SELECT table_name,"
                + " unhex(sha2(concat(" + String.join(", ", hashed) + "), 256)), json_array("
                + String.join(", ", values) + "), version FROM " + name.sql() + " WHERE table_name = "
                + MySqlLiterals.of(nameOf(table)) + " AND key_hash <> ''";
    }

    /** Begins a query for a target table's entries. The caller adds the comparison for {@code key_hash}. */
    private BoundSql selectWhereKeyHash(TableDefinition table) throws SQLException {
        return new BoundSql("SELECT key_hash, version FROM " + name.sql() + " WHERE table_name = ")
                .bind(nameOf(table))
                .add(" AND key_hash ");
    }

    /** Begins an INSERT, up to the opening parenthesis of its first row. */
    private BoundSql insertUpToValues() {
        return new BoundSql(
                "INSERT INTO " + name.sql() + " (table_name, key_hash, row_key, version, deleted_at) VALUES (");
    }

    /** Returns the target table's name as {@code table_name} stores it. */
    private String nameOf(TableDefinition table) throws SQLException {
        if (databasePrefix == null) {
            BoundSql sql = new BoundSql("SELECT IF(@@lower_case_table_names = 0, d, lower(d)) FROM (SELECT coalesce(")
                    .bind(name.schema().orElse(null))
                    .add(", database()) AS d) AS given");
            runner.query(sql, row -> databasePrefix = BoundSql.quoted(row.getString(1)) + ".");
        }
        return table.sql().startsWith(databasePrefix) ? table.sql().substring(databasePrefix.length()) : table.sql();
    }

    /** Returns for each change the hash of its key, and also the hash of its normalized key if that differs. */
    private List<List<String>> hashes(List<EncodedChange> rows) throws SQLException {
        List<List<String>> normalized = KeyNormalizer.of(runner, rows);
        return IntStream.range(0, rows.size())
                .mapToObj(i -> Stream.of(rows.get(i).key(), normalized.get(i))
                        .distinct()
                        .map(MySqlDeletedRowsTable::hash)
                        .toList())
                .toList();
    }

    /** Returns {@code key_hash} in hexadecimal. {@link #addMidnightSql} computes the same hash in SQL. */
    private static String hash(List<String> key) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String value : key) {
                byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
                digest.update((bytes.length + ":").getBytes(StandardCharsets.UTF_8));
                digest.update(bytes);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
