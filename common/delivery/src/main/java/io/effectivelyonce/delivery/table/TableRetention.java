package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.delivery.config.AgeLimits;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes old results, and knows how far back the table reaches. The cutoff is the {@code updated_at} of a row of the
 * table itself, under the consumer {@code NAME (cutoff)}, so the role needs no right to create or alter tables.
 */
final class TableRetention {
    private static final String CUTOFF = " (cutoff)";
    private static final Duration READ_AGAIN = Duration.ofMinutes(1);

    /** No index has the time, so only some rows are read. That can make the beginning later, which is the safe side. */
    private static final String REACH = """
            SELECT coalesce(min(updated_at), current_timestamp(6)), (SELECT updated_at FROM %1$s WHERE consumer = ? AND event_id = '')
            FROM (SELECT updated_at FROM %1$s WHERE consumer = ? ORDER BY event_id LIMIT 1000) AS some_rows""";

    private final String name;
    private final DeliveryTable table;
    private final String configuredConsumer;
    private final AgeLimits limits;
    private final Map<String, AgeCheck> byConsumer = new HashMap<>();
    private long readAt = System.nanoTime();

    TableRetention(DeliveryTableConfig config, AgeLimits limits) {
        this.name = config.tableName().sql();
        this.table = DeliveryTable.of(config);
        this.configuredConsumer = config.consumer();
        this.limits = limits;
    }

    boolean keepsAll() {
        return limits.retention().isEmpty();
    }

    /**
     * Deletes some of the results whose retention time is over; unknown ones stay. Returns whether there may be more.
     */
    boolean forget(Connection connection) throws SQLException {
        return table.forget(connection, limits.retention().orElseThrow(), configuredConsumer + CUTOFF);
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
        Sql.RowReader<AgeCheck> check = row -> {
            Optional<Instant> cutoff = DeliveryTableSql.time(row, 2);
            return new AgeCheck(
                    limits, cutoff.orElse(DeliveryTableSql.time(row, 1).orElseThrow()), cutoff.orElse(Instant.MIN));
        };
        return Sql.query(connection, REACH.formatted(name), check, consumer + CUTOFF, consumer)
                .get(0);
    }
}
