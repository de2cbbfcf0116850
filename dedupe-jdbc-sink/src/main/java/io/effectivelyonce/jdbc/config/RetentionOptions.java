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
    private static final long MAX_RETENTION_MS = 36_500 * DAY;

    private RetentionOptions() {}

    static void define(OptionGroup group) {
        group.choice(
                LAYOUT,
                List.of("plain", "daily"),
                Importance.MEDIUM,
                "Layout of the claims table. plain: one table, which suits up to some ten million claims. daily: on"
                        + " PostgreSQL, a partition for each UTC day of event.time.from, which is dropped as a whole."
                        + " The role must own a daily table, and have CREATE on its schema.");
        group.add(
                TIME_FROM,
                ConfigDef.Type.STRING,
                "",
                EventTimeExtractor.VALIDATOR,
                Importance.MEDIUM,
                "The selector of the event's time for the retention and the metrics, such as value.occurredAt, or"
                        + " uuidv7 for the time in the event id. A text needs an offset. Without a schema, an integer"
                        + " counts milliseconds since 1970, and a number with decimal places counts seconds. The time"
                        + " must be the same on every redelivery.");
        group.add(
                KEEP,
                ConfigDef.Type.LONG,
                -1L,
                (ConfigDef.Validator) RetentionOptions::validateDays,
                Importance.MEDIUM,
                "How long claims are kept, in milliseconds from the event's time: at least a day (86400000), or -1 for"
                        + " ever. It must exceed the topics' retention, the longest outage and the oldest replay. In a"
                        + " daily table, the shortest retention of all its consumer names applies.");
        TooOldBehavior.define(
                group,
                "What happens to an event without a claim if it is older than the retention, or lies before the offset"
                        + " at which this consumer name began to claim events. With version.from=offset, skip also"
                        + " drops a change whose key has moved to another partition.");
    }

    private static void validateDays(String key, Object value) {
        if (value instanceof Long millis && millis != -1 && (millis < DAY || millis > MAX_RETENTION_MS)) {
            throw new ConfigException(key, value, "must be -1, or between " + DAY + " (a day) and " + MAX_RETENTION_MS);
        }
    }
}
