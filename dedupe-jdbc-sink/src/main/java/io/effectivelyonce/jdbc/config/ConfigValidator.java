package io.effectivelyonce.jdbc.config;

import static io.effectivelyonce.jdbc.config.BatchOptions.BATCHES_HELD;
import static io.effectivelyonce.jdbc.config.BatchOptions.BATCH_SIZE;
import static io.effectivelyonce.jdbc.config.DedupeOptions.CONSUMER;
import static io.effectivelyonce.jdbc.config.RetentionOptions.KEEP;
import static io.effectivelyonce.jdbc.config.RetentionOptions.LAYOUT;
import static io.effectivelyonce.jdbc.config.RetentionOptions.TIME_FROM;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import io.effectivelyonce.sink.event.EventIdOptions;
import java.util.Map;

/** Checks the rules between the sink's options. These checks need no database. */
final class ConfigValidator {
    private static final String MAX_POLL_RECORDS = "consumer.override.max.poll.records";

    private ConfigValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        Map<String, String> config = values.configured();
        rules.report(DatabaseOptions.problems(config, JdbcSinkOptions.driverProperties(config)));
        TableModeValidator.check(values, rules);
        StatementValidator.check(values, rules);
        UnfilledPlaceholders.check(values, rules);
        checkClaims(values, rules);
        HoldOptions.check(values, rules);
        checkEventTime(values, rules);
        checkPollSize(values, rules);
    }

    private static void checkClaims(OptionValues values, OptionRules rules) {
        if (values.is(DedupeOptions.MODE, "table")) {
            EventIdOptions.requireConsumer(values, rules, CONSUMER);
        } else if (!values.isSet(CONSUMER) && !values.isSet("name")) {
            rules.refuse(CONSUMER, "is missing, and the connector has no name");
        }
        if (values.is(DedupeOptions.MODE, "table")
                && values.getList(EventIdOptions.FROM).isEmpty()) {
            rules.refuse(
                    EventIdOptions.FROM,
                    "is empty; specify where records carry their event ID, or remove the option to use header.id");
        }
        if (values.is(OffsetOptions.TABLE, values.text(DedupeOptions.TABLE))) {
            rules.refuse(OffsetOptions.TABLE, "refers to the same table as " + DedupeOptions.TABLE);
        }
    }

    private static void checkEventTime(OptionValues values, OptionRules rules) {
        String from = values.text(TIME_FROM);
        if (EventTimeExtractor.isInId(from)
                && values.getList(EventIdOptions.FROM).size() > 1) {
            rules.refuse(
                    TIME_FROM,
                    "is " + from + ", but " + EventIdOptions.FROM
                            + " lists several selectors, whose combination contains no timestamp; specify the"
                            + " selector of the event time");
        }
        if (EventTimeExtractor.isInId(from) && values.is(EventIdOptions.TYPE, "text")) {
            rules.refuse(TIME_FROM, "is " + from + ", but " + EventIdOptions.TYPE + " is text");
        }
        if (EventTimeExtractor.isRecordTimestamp(from)
                && !values.getList(EventIdOptions.FROM).contains("offset")) {
            rules.refuse(
                    TIME_FROM,
                    "is timestamp, which requires IDs from offsets: a record that is produced again has a new"
                            + " timestamp, so its ID could be stored under another day and its event applied twice;"
                            + " specify a field or header with the event time, or uuidv7");
        }
        boolean claimsHaveDays = values.is(LAYOUT, "daily") || !values.is(KEEP, "-1");
        if (claimsHaveDays && from.isEmpty()) {
            rules.refuse(
                    TIME_FROM,
                    "is missing: " + LAYOUT + "=daily and " + KEEP
                            + " require the event time; specify a field or header that is the same on every"
                            + " redelivery, or uuidv7, or timestamp if the IDs come from offsets");
        }
        if (claimsHaveDays && values.is(DedupeOptions.MODE, "none")) {
            rules.refuse(
                    DedupeOptions.MODE,
                    "is none, so there are no stored event IDs to partition by day or to" + " delete");
        }
    }

    private static void checkPollSize(OptionValues values, OptionRules rules) {
        // The consumer itself rejects a value that isn't a number.
        if (!values.text(MAX_POLL_RECORDS).matches("[+-]?\\d{1,18}") || !rules.areValid(BATCH_SIZE)) {
            return;
        }
        long poll = Long.parseLong(values.text(MAX_POLL_RECORDS));
        long held = BATCHES_HELD * values.getLong(BATCH_SIZE);
        if (poll < 1 || poll > held) {
            rules.refuse(
                    MAX_POLL_RECORDS,
                    "must be between 1 and " + held + ", which is " + BATCHES_HELD + " times " + BATCH_SIZE
                            + ": the task buffers that many records before it pauses. Batches are collected from"
                            + " several polls, so the default of 500 doesn't limit them");
        }
    }
}
