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
                "Layout of the claims table. plain: one table, from which old claims are deleted in batches; suitable for"
                        + " some ten million claims. daily: a partition for each UTC day of event.time.from, created in"
                        + " advance and dropped as a whole; only with PostgreSQL, where the role must own the table.");
        group.add(
                TIME_FROM,
                ConfigDef.Type.STRING,
                "",
                EventTimeExtractor.VALIDATOR,
                Importance.MEDIUM,
                "Time of the event: a selector, or uuidv7 for the time in the event id. A string needs an offset, as"
                        + " in 2026-11-30T10:00:00Z; a number is in milliseconds since 1970, unless its schema is one"
                        + " of Debezium's. It must be the same on every redelivery, so timestamp is refused. Required for"
                        + " dedupe.table.layout=daily and dedupe.retention.ms; otherwise used only for metrics.");
        group.add(
                KEEP,
                ConfigDef.Type.LONG,
                -1L,
                (ConfigDef.Validator) RetentionOptions::demandDays,
                Importance.MEDIUM,
                "Milliseconds for which claims are kept, counted from the time of the event; at least a day (86400000), at"
                        + " most a hundred years; -1 keeps them forever. Must be longer than the retention of the topics, the"
                        + " longest outage and the oldest replay. Claims are deleted by whole UTC days. A daily table contains"
                        + " the claims of all its consumers, so the shortest retention applies to all of them.");
        TooOldBehavior.define(
                group,
                "What happens to an event that has no claim and is older than the claims that are kept, or lies below the offset at which this"
                        + " consumer began, as after a switch from another sink. An event that has a claim is always a duplicate.");
    }

    private static void demandDays(String key, Object value) {
        if (value instanceof Long millis && millis != -1 && (millis < DAY || millis > MOST)) {
            throw new ConfigException(key, value, "must be -1, or between " + DAY + " (a day) and " + MOST);
        }
    }
}
