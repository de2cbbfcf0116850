package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.delivery.config.AgeLimits;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Deletes expired results, and tracks the retention cutoff. The cutoff is stored in the delivery table itself, as the
 * {@code updated_at} of a row with the consumer {@code NAME (cutoff)}, so the role needs no privilege to create or
 * alter tables.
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
    private final String consumer;
    private final AgeLimits limits;
    /** Null until it is first read. */
    private AgeCheck ageCheck;

    private long readAt;

    TableRetention(DeliveryTableConfig config, AgeLimits limits) {
        this.name = config.tableName().sql();
        this.table = DeliveryTable.of(config);
        this.consumer = config.consumer();
        this.limits = limits;
    }

    boolean keepsAll() {
        return limits.retention().isEmpty();
    }

    /**
     * Deletes some of the results whose retention time is over; unknown ones stay. Returns whether there may be more.
     */
    boolean forget(Connection connection) throws SQLException {
        return table.forget(connection, limits.retention().orElseThrow(), consumer + CUTOFF);
    }

    AgeCheck ageCheck(Connection connection) throws SQLException {
        if (ageCheck == null || System.nanoTime() - readAt > READ_AGAIN.toNanos()) {
            ageCheck = read(connection);
            readAt = System.nanoTime();
        }
        return ageCheck;
    }

    private AgeCheck read(Connection connection) throws SQLException {
        Sql.RowReader<AgeCheck> check = row -> {
            Optional<Instant> cutoff = DeliveryTableSql.time(row, 2);
            return new AgeCheck(
                    limits, cutoff.orElse(DeliveryTableSql.time(row, 1).orElseThrow()), cutoff.orElse(Instant.MIN));
        };
        return Sql.query(connection, REACH.formatted(name), check, consumer + CUTOFF, consumer)
                .get(0);
    }
}
