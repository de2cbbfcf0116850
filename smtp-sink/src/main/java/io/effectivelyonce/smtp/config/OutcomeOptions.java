package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options that decide whether a mail is sent, sent again or rejected. */
final class OutcomeOptions {
    private OutcomeOptions() {}

    static void defineTable(OptionGroup group) {
        group.add(
                DeliveryOptions.TABLE,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                new ConfigDef.NonEmptyString(),
                Importance.HIGH,
                "The name of the delivery table in PostgreSQL, MySQL or MariaDB, with or without a schema. A mail that"
                        + " it records as sent is never sent again.");
        DeliveryOptions.defineDatabase(group);
        group.choice(
                        DeliveryOptions.ON_UNKNOWN,
                        List.of("", "skip", "resend", "fail"),
                        Importance.HIGH,
                        "What to do with a mail if it is unknown, after a crash or a lost connection, whether the"
                                + " server has accepted it. This option is required. skip: don't send it again, so it"
                                + " may be missing; it stays listed until you decide. resend: send it again, so it may"
                                + " arrive twice. fail: stop the task at the record until you decide.")
                .flag(
                        DeliveryOptions.RESEND_REJECTED,
                        Importance.LOW,
                        "Whether a replay tries mails again that the delivery table records as rejected.");
    }

    static void defineIds(OptionGroup group) {
        DeliveryOptions.defineEventId(group);
        group.add(
                DeliveryOptions.MAX_AGE,
                ConfigDef.Type.LONG,
                -1L,
                Range.atLeast(-1),
                Importance.MEDIUM,
                "The age beyond which a record is too old, in milliseconds by its timestamp; -1 sets no limit.");
        TooOldBehavior.defineWithoutDefault(
                group,
                "What to do with a record that has no row in the delivery table and is too old by its timestamp. That is one"
                        + " older than delivery.retention.ms or max.record.age.ms, or older than both a day and all rows of"
                        + " the table. The default is fail.");
    }

    static void defineRetries(OptionGroup group) {
        DeliveryOptions.defineMaxAttempts(group);
        group.add(
                        DeliveryOptions.RECORD_TIMEOUT,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.MEDIUM,
                        "How long the server may defer or refuse one mail before its record is rejected, in"
                                + " milliseconds; -1 sets no limit. Outages and throttling don't count.")
                .add(
                        DeliveryOptions.RULES,
                        ConfigDef.Type.STRING,
                        "",
                        ResponseRules.VALIDATOR,
                        Importance.LOW,
                        "Rules for replies that your server words in its own way, such as reject:554:looks like spam|wait:554:5.2.0."
                                + " Each rule has a meaning, reply codes, and optionally text that the reply contains; the first match"
                                + " counts. reject: the record is invalid. retry: the mail is tried again. delay: the same, and"
                                + " record.retry.timeout.ms doesn't count the time. wait: all records wait.")
                .add(
                        DeliveryOptions.ERROR_LENGTH,
                        ConfigDef.Type.INT,
                        0,
                        Range.between(0, 16_384),
                        Importance.MEDIUM,
                        "How many characters of the server's whole reply are added to the reason in a dead letter. Replies quote"
                                + " addresses, which the log and the rest of the reason leave out.");
    }
}
