package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.offsets.OffsetsTable.Start;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets table: {@code (consumer text, topic text, partition int, next_offset bigint,
 * updated_at timestamptz, primary key (consumer, topic, partition))}. All records below {@code next_offset} were applied, rejected
 * or filtered.
 */
public final class PostgresOffsetsTable extends OffsetsTable {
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

    public PostgresOffsetsTable(OffsetsConfig config) {
        super(config, new PostgresDatabase());
    }

    @Override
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

    @Override
    protected Optional<String> layoutProblem(Connection connection) throws SQLException {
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

    @Override
    public String remove() {
        return "DELETE FROM " + config.table().sql() + " WHERE consumer = ? AND regexp_replace(topic, '" + ANY_MARKER
                + "', '') = ? AND partition = ?";
    }

    @Override
    public String set() {
        return "INSERT INTO " + config.table().sql() + " (consumer, topic, partition, next_offset) VALUES (?, ?, ?, ?)"
                + " ON CONFLICT (consumer, topic, partition) DO UPDATE SET next_offset = excluded.next_offset,"
                + " updated_at = excluded.updated_at";
    }

    @Override
    protected void store(Connection connection, TopicPartition partition, String kind, Start start)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO " + config.table().sql()
                        + " (consumer, topic, partition, next_offset, updated_at) VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING")) {
            insert.setString(1, config.consumer());
            insert.setString(2, partition.topic() + kind);
            insert.setInt(3, partition.partition());
            insert.setLong(4, start.offset());
            insert.setObject(5, Instant.ofEpochMilli(start.millis()).atOffset(ZoneOffset.UTC));
            insert.executeUpdate();
        }
    }

    @Override
    protected String selectStarts() {
        return "SELECT split_part(topic, ' ', 1), partition, next_offset, (extract(epoch FROM updated_at) * 1000)::bigint FROM "
                + config.table().sql() + " WHERE consumer = ? AND topic LIKE ?";
    }

    /** Binds the {@link #PARAMETERS} parameters of {@link #update()}, which come first. */
    static void bind(PreparedStatement statement, OffsetUpdates offsets) throws SQLException {
        Connection connection = statement.getConnection();
        Map<TopicPartition, OptionalLong> rows = offsets.rows();
        statement.setArray(
                1,
                connection.createArrayOf(
                        "text",
                        rows.keySet().stream().map(TopicPartition::topic).toArray()));
        statement.setArray(
                2,
                connection.createArrayOf(
                        "int4",
                        rows.keySet().stream().map(TopicPartition::partition).toArray()));
        statement.setArray(
                3,
                connection.createArrayOf(
                        "int8",
                        rows.values().stream()
                                .map(next -> next.isPresent() ? (Long) next.getAsLong() : null)
                                .toArray()));
        statement.setString(4, offsets.consumer());
        statement.setString(5, offsets.consumer());
    }
}
