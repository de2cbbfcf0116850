package io.effectivelyonce.http.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.http.config.AgeLimits;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes old results, and knows how far back the table reaches. The cutoff is the {@code updated_at} of a row of the table itself, under the
 * consumer {@code NAME (cutoff)}, so the role needs no right to create or alter tables.
 */
final class TableRetention {
    private static final String CUTOFF = " (cutoff)";
    private static final Duration READ_AGAIN = Duration.ofMinutes(1);

    /** Requests with an unknown outcome stay until an operator has decided about them. The extra hour allows for clocks that differ. */
    private static final String FORGET = """
            WITH cutoff (at) AS (SELECT now() - ?::bigint * interval '1 millisecond'),
            deleted AS (DELETE FROM %1$s WHERE ctid = ANY (ARRAY(SELECT ctid FROM %1$s
              WHERE consumer = ? AND status IN ('sent', 'rejected') AND updated_at < (SELECT at FROM cutoff) - interval '1 hour'
              LIMIT 10000)) RETURNING 1)
            INSERT INTO %1$s AS known (consumer, event_id, status, attempt, claim, lease_until, updated_at)
            SELECT ?, '', 'sent', 0, gen_random_uuid(), at, at FROM cutoff WHERE EXISTS (SELECT FROM deleted)
            ON CONFLICT (consumer, event_id) DO UPDATE SET updated_at = greatest(known.updated_at, excluded.updated_at)""";

    /** No index has the time, so only some rows are read. That can make the beginning later, which is the safe side. */
    private static final String REACH = """
            SELECT coalesce(min(updated_at), now()), (SELECT updated_at FROM %1$s WHERE consumer = ? AND event_id = '')
            FROM (SELECT updated_at FROM %1$s WHERE consumer = ? ORDER BY event_id LIMIT 1000) AS some_rows""";

    private final String table;
    private final String ownConsumer;
    private final AgeLimits limits;
    private final Map<String, AgeCheck> byConsumer = new HashMap<>();
    private long readAt = System.nanoTime();

    TableRetention(DeliveryTableConfig config, AgeLimits limits) {
        this.table = TableName.parse(config.name()).sql();
        this.ownConsumer = config.consumer();
        this.limits = limits;
    }

    boolean keepsAll() {
        return limits.retention().isEmpty();
    }

    /** Deletes some of the results whose retention time has passed. Returns whether there may be more. */
    boolean forget(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(FORGET.formatted(table))) {
            statement.setLong(1, limits.retention().orElseThrow().toMillis());
            statement.setString(2, ownConsumer);
            statement.setString(3, ownConsumer + CUTOFF);
            return statement.executeUpdate() > 0;
        }
    }

    AgeCheck ageCheck(Connection connection, String consumer) throws SQLException {
        if (System.nanoTime() - readAt > READ_AGAIN.toNanos()) {
            byConsumer.clear();
            readAt = System.nanoTime();
        }
        if (!byConsumer.containsKey(consumer)) {
            byConsumer.put(consumer, read(connection, consumer));
        }
        return byConsumer.get(consumer);
    }

    private AgeCheck read(Connection connection, String consumer) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(REACH.formatted(table))) {
            statement.setString(1, consumer + CUTOFF);
            statement.setString(2, consumer);
            ResultSet row = statement.executeQuery();
            row.next();
            Optional<Instant> cutoff =
                    Optional.ofNullable(row.getObject(2, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
            return new AgeCheck(limits, cutoff.orElse(row.getTimestamp(1).toInstant()), cutoff.orElse(Instant.MIN));
        }
    }
}
