package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.SqlStateClassifier;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets table: {@code (consumer text, topic text, partition int, next_offset bigint,
 * updated_at timestamptz, primary key (consumer, topic, partition))}. All records below {@code next_offset} were applied, rejected
 * or filtered.
 */
public final class OffsetsTable {
    /** How many parameters {@link #update()} has. */
    public static final int PARAMETERS = 5;

    private static final String LAYOUT = """
            SELECT NOT EXISTS (
                    SELECT FROM (VALUES ('consumer', 'text'), ('topic', 'text'), ('partition', 'integer'),
                                        ('next_offset', 'bigint'), ('updated_at', 'timestamp with time zone'))
                                AS wanted(name, type)
                    WHERE NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = named.oid AND attname = name
                                      AND format_type(atttypid, NULL) = type AND NOT attisdropped))
               AND EXISTS (
                    SELECT FROM pg_index WHERE indrelid = named.oid AND indisunique AND indimmediate AND indisvalid
                        AND indpred IS NULL AND indexprs IS NULL
                        AND (SELECT string_agg(attname, ' ' ORDER BY attname) FROM pg_attribute
                             WHERE attrelid = indrelid AND attnum = ANY ((indkey::int2[])[0:indnkeyatts - 1]))
                            = 'consumer partition topic')
            FROM to_regclass(?) AS named(oid)""";

    /**
     * Lost commits can't be detected if a crash or a failover loses the rows, or if a rule or trigger changes them. Only triggers BEFORE
     * (bit 2) INSERT or UPDATE (bits 4 and 16) can change them; pg_repack uses AFTER triggers.
     */
    private static final String RELIABLE = """
            SELECT NOT EXISTS (SELECT FROM pg_class WHERE pg_class.oid = named.oid AND relpersistence <> 'p')
               AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = named.oid AND NOT tgisinternal
                               AND tgenabled <> 'D' AND tgtype & 2 <> 0 AND tgtype & 20 <> 0)
               AND NOT EXISTS (SELECT FROM pg_rewrite WHERE ev_class = named.oid AND ev_enabled <> 'D')
            FROM to_regclass(?) AS named(oid)""";

    private static final String PRIVILEGES = """
            SELECT has_table_privilege(named.oid, 'INSERT') AND has_table_privilege(named.oid, 'SELECT')
               AND has_table_privilege(named.oid, 'UPDATE')
            FROM to_regclass(?) AS named(oid)""";

    private final OffsetsConfig config;

    public OffsetsTable(OffsetsConfig config) {
        this.config = config;
    }

    /**
     * Checks the table. Creates it if that is configured and this task had none before. Must be called outside of transactions.
     *
     * @param existed whether this task has used the table before
     * @throws DatabaseException if the table is missing or can't be used
     */
    public void prepare(Connection connection, boolean existed) throws DatabaseException {
        try {
            if (existed && !exists(connection)) {
                throw DatabaseException.configuration("offsets table " + config.table()
                        + " has disappeared since this task wrote to it: an empty table could not show that commits were lost."
                        + " Restore it under this name, or restart the task to create a new one");
            }
            if (config.create() && !exists(connection)) {
                Catalog.create(connection, config.table(), definition());
            }
            Optional<String> problem = problem(connection);
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord("preparing offsets table " + config.table(), e);
        }
    }

    /** The table's definition, as an administrator would type it. */
    public String definition() {
        return "CREATE TABLE IF NOT EXISTS " + config.table().sql() + " (consumer text NOT NULL, topic text NOT NULL,"
                + " partition int NOT NULL, next_offset bigint NOT NULL, updated_at timestamptz NOT NULL DEFAULT now(),"
                + " PRIMARY KEY (consumer, topic, partition))";
    }

    /**
     * The statement that writes offsets and returns the previous ones. It never lowers an offset, because a task that has lost its partition
     * may still be writing. All tasks lock the rows in the same order.
     */
    public String update() {
        return """
            WITH moved AS (SELECT * FROM unnest(?::text[], ?::int[], ?::bigint[]) AS one(topic, partition, next_offset)),
            kept AS (INSERT INTO %1$s AS held (consumer, topic, partition, next_offset)
            SELECT ?::text, topic, partition, next_offset FROM moved WHERE next_offset IS NOT NULL
            ORDER BY topic, partition
            ON CONFLICT (consumer, topic, partition) DO UPDATE
            SET next_offset = excluded.next_offset, updated_at = excluded.updated_at
            WHERE held.next_offset < excluded.next_offset)
            SELECT before.topic, before.partition, before.next_offset, extract(epoch FROM before.updated_at)::bigint
            FROM moved JOIN %1$s AS before
            ON before.topic = moved.topic AND before.partition = moved.partition AND before.consumer = ?""".formatted(config.table().sql().replace("%", "%%")).replace('\n', ' ');
    }

    /** Why the table can't be used; empty if it can, or if it is missing and may be created. */
    public Optional<String> problem(Connection connection) throws SQLException {
        if (!exists(connection)) {
            return config.create()
                    ? Optional.empty()
                    : Optional.of(
                            "offsets table " + config.table() + " does not exist and may not be created; create it"
                                    + " with: " + definition() + ", or switch it off with offsets.mode=none");
        }
        String name = config.table().sql();
        if (!Catalog.isTrue(connection, LAYOUT, name)) {
            return Optional.of(
                    "offsets table " + config.table() + " has other columns or another key; expected: " + definition());
        }
        if (!Catalog.isTrue(connection, RELIABLE, name)) {
            return Optional.of(
                    "offsets table " + config.table() + " is unlogged or temporary, or has rules or triggers BEFORE"
                            + " INSERT or UPDATE:"
                            + " its offsets could be wrong after a failover; make it a permanent table without them");
        }
        return Catalog.isTrue(connection, PRIVILEGES, name)
                ? Optional.empty()
                : Optional.of("the role needs INSERT, SELECT and UPDATE on offsets table " + config.table());
    }

    public boolean exists(Connection connection) throws SQLException {
        return Catalog.exists(connection, config.table());
    }

    /** The sum of the consumer's offsets and markers. */
    public String sum(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                "SELECT coalesce(sum(next_offset), 0) FROM " + config.table().sql() + " WHERE consumer = ?")) {
            query.setString(1, config.consumer());
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }

    /** Whether the offsets table shows that the consumer has written before; false without such a table. */
    public static boolean consumerHasWritten(Connection connection, Optional<OffsetsConfig> config)
            throws SQLException {
        return config.isPresent() && new OffsetsTable(config.get()).knowsConsumer(connection);
    }

    /** Whether the table contains an offset of this consumer. */
    private boolean knowsConsumer(Connection connection) throws SQLException {
        if (!exists(connection)) {
            return false;
        }
        return Catalog.isTrue(
                connection,
                "SELECT EXISTS (SELECT FROM " + config.table().sql() + " WHERE consumer = ? AND topic NOT LIKE '% (%')",
                config.consumer());
    }

    /**
     * Sets the offsets that an operator requested, which may be lower than before; null removes one. Everything is in one transaction,
     * which the caller ends. Does nothing if the table doesn't exist.
     */
    public void alter(Connection connection, Map<TopicPartition, Long> offsets) throws SQLException {
        if (!exists(connection)) {
            return;
        }
        List<Map.Entry<TopicPartition, Long>> sorted = new ArrayList<>(offsets.entrySet());
        sorted.sort(Map.Entry.comparingByKey((one, other) -> one.toString().compareTo(other.toString())));
        for (Map.Entry<TopicPartition, Long> entry : sorted) {
            boolean removed = entry.getValue() == null;
            if (removed || entry.getValue() > 0) {
                storeClaimsBegin(connection, entry.getKey(), entry.getValue());
            }
            try (PreparedStatement change = connection.prepareStatement(removed ? remove() : set())) {
                change.setString(1, config.consumer());
                change.setString(2, entry.getKey().topic());
                change.setInt(3, entry.getKey().partition());
                if (!removed) {
                    change.setLong(4, entry.getValue());
                }
                change.executeUpdate();
            }
        }
    }

    /**
     * An offset that is set for a new partition is where its claims begin: see {@link PartitionStarts}. A partition whose offset is removed
     * must not look new afterwards, so its claims begin at 0 unless something else is stored.
     */
    private void storeClaimsBegin(Connection connection, TopicPartition partition, Long offset) throws SQLException {
        String sql = """
                INSERT INTO %1$s (consumer, topic, partition, next_offset)
                SELECT who, name || '%2$s', number, first FROM (VALUES (?::text, ?::text, ?::int, ?::bigint)) AS one(who, name, number, first)
                WHERE ? = EXISTS (SELECT FROM %1$s WHERE consumer = who AND topic = name AND partition = number)
                ON CONFLICT DO NOTHING""";
        try (PreparedStatement insert =
                connection.prepareStatement(sql.formatted(config.table().sql(), PartitionStarts.CLAIMS_BEGIN))) {
            insert.setString(1, config.consumer());
            insert.setString(2, partition.topic());
            insert.setInt(3, partition.partition());
            insert.setLong(4, offset == null ? 0 : offset);
            insert.setBoolean(5, offset == null);
            insert.executeUpdate();
        }
    }

    private String remove() {
        return "DELETE FROM " + config.table().sql() + " WHERE consumer = ? AND regexp_replace(topic, '"
                + OffsetUpdate.ANY_MARKER + "', '') = ? AND partition = ?";
    }

    private String set() {
        return "INSERT INTO " + config.table().sql() + " (consumer, topic, partition, next_offset) VALUES (?, ?, ?, ?)"
                + " ON CONFLICT (consumer, topic, partition) DO UPDATE SET next_offset = excluded.next_offset,"
                + " updated_at = excluded.updated_at";
    }
}
