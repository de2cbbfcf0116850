package io.effectivelyonce.outbox;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.outbox.config.OutboxOptions;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.TypeDescription;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Date;
import org.apache.kafka.connect.data.Schema;

/**
 * The Kafka timestamp of an event, in milliseconds: from a column of the row, or otherwise the time at which the
 * connector processed the change.
 *
 * <p>Debezium's three epoch types are truncated to milliseconds. ISO 8601 text with a time zone and Connect's own
 * timestamp type are converted. An INT64 without a logical type is taken as milliseconds.
 */
final class EventTimestamp {
    private final String column;
    private final long maxAheadMs;
    private final Clock clock;

    EventTimestamp(String column, long maxAheadMs, Clock clock) {
        this.column = column;
        this.maxAheadMs = maxAheadMs;
        this.clock = clock;
    }

    Long of(OutboxRow row) {
        Long fromRow = column == null ? null : fromColumn(row);
        Long timestamp = fromRow == null ? row.change().processedAt() : fromRow;
        String origin = fromRow == null ? "ts_ms" : column;
        if (timestamp != null && timestamp < 0) {
            throw row.invalid(origin, "a time since 1970", "an earlier one");
        }
        if (timestamp != null && maxAheadMs != OutboxOptions.UNLIMITED && timestamp - clock.millis() > maxAheadMs) {
            throw row.invalid(
                    origin,
                    "a time at most " + maxAheadMs + " ms ahead of the worker's clock ("
                            + OutboxOptions.TIMESTAMP_MAX_AHEAD + ")",
                    "a later one");
        }
        return timestamp;
    }

    private Long fromColumn(OutboxRow row) {
        Object stored = row.stored(column);
        if (stored == null) {
            return null;
        }
        Schema schema = row.schema(column);
        boolean timestamp = LogicalType.of(schema).isTimestamp();
        if ((stored instanceof Long && (timestamp || schema.name() == null)) || (stored instanceof Date && timestamp)) {
            return TimeValues.unit(schema).toMillis(TimeValues.count(schema, stored));
        }
        if (stored instanceof String text) {
            return parse(row, text);
        }
        throw row.invalid(column, "a timestamp or a number of milliseconds", TypeDescription.type(row.schema(column)));
    }

    private Long parse(OutboxRow row, String text) {
        try {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw row.invalid(column, "an ISO 8601 date-time with a time zone", "other text");
        }
    }
}
