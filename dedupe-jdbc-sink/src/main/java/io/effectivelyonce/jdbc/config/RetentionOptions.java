package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** The options that control how long claims are kept. */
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
                "The layout of the dedupe table. plain: a single table, suitable for up to about ten million event"
                        + " IDs. daily: on PostgreSQL, one partition per UTC day of event.time.from, dropped when"
                        + " it expires. Only dedupe.table.layout=daily requires the role to own the table and have"
                        + " CREATE on its schema.");
        group.add(
                TIME_FROM,
                ConfigDef.Type.STRING,
                "",
                EventTimeExtractor.VALIDATOR,
                Importance.MEDIUM,
                "The selector of the event time, used for retention and metrics, such as value.occurredAt, or uuidv7"
                        + " for the timestamp in the event ID. A string requires a UTC offset. Without a schema, an"
                        + " integer is read as epoch milliseconds, and a decimal number as epoch seconds. The value"
                        + " must be the same on every redelivery.");
        group.add(
                KEEP,
                ConfigDef.Type.LONG,
                -1L,
                (ConfigDef.Validator) RetentionOptions::validateDays,
                Importance.MEDIUM,
                "The retention period of event IDs, in milliseconds from the event time: at least one day (86400000),"
                        + " or -1 for no limit. It must exceed the topics' retention period, the longest outage and"
                        + " the age of any replayed event. In a daily table, the shortest period of all consumer"
                        + " names applies.");
        TooOldBehavior.define(
                group,
                "What happens to an event whose ID is not stored, if it is outside the deduplication window or"
                        + " precedes the offset at which this consumer name began to store IDs. With"
                        + " version.from=offset, a change whose key has moved to another partition fails the task"
                        + " unless you choose skip, which drops it.");
    }

    private static void validateDays(String key, Object value) {
        if (value instanceof Long millis && millis != -1 && (millis < DAY || millis > MAX_RETENTION_MS)) {
            throw new ConfigException(
                    key, value, "must be -1, or between " + DAY + " (one day) and " + MAX_RETENTION_MS);
        }
    }
}
