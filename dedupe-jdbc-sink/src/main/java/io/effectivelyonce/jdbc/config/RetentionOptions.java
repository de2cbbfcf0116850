package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** The options that say how long claims are kept. */
public final class RetentionOptions {
    public static final String LAYOUT = "dedupe.table.layout";
    static final String TIME_FROM = "event.time.from";
    public static final String KEEP = "dedupe.retention.ms";

    private static final long DAY = 86_400_000;
    private static final long MOST = 36_500 * DAY;

    private RetentionOptions() {}

    static void define(OptionGroup group) {
        group.choice(
                LAYOUT,
                List.of("plain", "daily"),
                Importance.MEDIUM,
                "Layout of the claims table. plain: one table, from which old claims are deleted in batches; this suits"
                        + " up to some ten million claims. daily: a partition for each UTC day of event.time.from,"
                        + " created in advance and dropped as a whole. The daily layout needs PostgreSQL, and the role"
                        + " must own the table and have CREATE on its schema.");
        group.add(
                TIME_FROM,
                ConfigDef.Type.STRING,
                "",
                EventTimeExtractor.VALIDATOR,
                Importance.MEDIUM,
                "The selector of the event's time, such as value.occurredAt, or uuidv7 for the time in the"
                        + " event id. A string needs a UTC offset, as in 2026-11-30T10:00:00Z. An integer counts"
                        + " milliseconds since 1970, unless its schema is one of Debezium's. A number from 10^9 to"
                        + " 10^11 with decimal places counts seconds, as Jackson writes them. The time must be the"
                        + " same on every redelivery, so the selector timestamp is accepted only if event.id.from"
                        + " includes offset. Only the daily layout, the retention and metrics use it.");
        group.add(
                KEEP,
                ConfigDef.Type.LONG,
                -1L,
                (ConfigDef.Validator) RetentionOptions::validateDays,
                Importance.MEDIUM,
                "How long claims are kept, in milliseconds from the time of the event: at least a day (86400000) and at"
                        + " most a hundred years, or -1 to keep claims forever. The time must be longer than the retention of the"
                        + " topics, the longest outage and the oldest replay. Claims are deleted by whole UTC days. With"
                        + " dedupe.table.layout=daily, the shortest retention applies to all consumer names that share the table.");
        TooOldBehavior.define(
                group,
                "What happens to an event without a claim that is too old. An event is too old if its time is before the"
                        + " retention cutoff, or if its offset is below the offset at which this consumer name began to claim"
                        + " events, as after a switch from another sink. An event that has a claim is always a duplicate."
                        + " With version.from=offset, skip also drops a change whose key has moved to another partition.");
    }

    private static void validateDays(String key, Object value) {
        if (value instanceof Long millis && millis != -1 && (millis < DAY || millis > MOST)) {
            throw new ConfigException(key, value, "must be -1, or between " + DAY + " (a day) and " + MOST);
        }
    }
}
