package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options that decide whether an email is sent, sent again or rejected. */
final class OutcomeOptions {
    private OutcomeOptions() {}

    static void defineTable(OptionGroup group) {
        group.add(
                DeliveryOptions.TABLE,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                new ConfigDef.NonEmptyString(),
                Importance.HIGH,
                "The delivery table in PostgreSQL, MySQL or MariaDB, as table or schema.table. An email"
                        + " that is recorded there as sent is never sent again.");
        DeliveryOptions.defineDatabase(group);
        group.choice(
                        DeliveryOptions.ON_UNKNOWN,
                        List.of("", "skip", "resend", "fail"),
                        Importance.HIGH,
                        "How to handle an email that is in doubt, because a crash or lost connection hid whether"
                                + " the SMTP server accepted it. This option is required. skip: the email is not resent"
                                + " and may be lost; it stays listed until you resolve it. resend: the email may arrive"
                                + " twice. fail: the task fails at the record until you resolve it.")
                .flag(
                        DeliveryOptions.RESEND_REJECTED,
                        Importance.LOW,
                        "Whether a replay retries emails that the delivery table records as rejected.");
    }

    static void defineIds(OptionGroup group) {
        DeliveryOptions.defineEventId(group);
        group.add(
                DeliveryOptions.MAX_AGE,
                ConfigDef.Type.LONG,
                -1L,
                Range.atLeast(-1),
                Importance.MEDIUM,
                "The maximum age of a record's timestamp, in milliseconds; -1 sets no limit. See"
                        + " behavior.on.too.old.");
        TooOldBehavior.defineWithoutDefault(
                group,
                "How to handle a record that has no row in the delivery table and is outside the"
                        + " deduplication window: older than delivery.retention.ms or max.record.age.ms, or older"
                        + " than both one day and all rows of the table. The default is fail.");
    }

    static void defineRetries(OptionGroup group) {
        DeliveryOptions.defineMaxAttempts(group);
        group.add(
                        DeliveryOptions.RECORD_TIMEOUT,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.MEDIUM,
                        "How long a deferred or failing email is retried before its record is rejected, in"
                                + " milliseconds; -1 sets no limit. Outages and throttling don't count.")
                .add(
                        DeliveryOptions.RULES,
                        ConfigDef.Type.STRING,
                        "",
                        ResponseRules.VALIDATOR,
                        Importance.LOW,
                        "Rules for server-specific replies, such as reject:554:looks like spam|wait:554:5.2.0."
                                + " Each rule has a meaning, reply codes and an optional string to find in the reply. The"
                                + " first match applies. reject: the record is invalid. retry: the email is retried."
                                + " delay: the same, but the time doesn't count towards record.retry.timeout.ms. wait: all"
                                + " records wait.")
                .add(
                        DeliveryOptions.ERROR_LENGTH,
                        ConfigDef.Type.INT,
                        0,
                        Range.between(0, 16_384),
                        Importance.MEDIUM,
                        "How many characters of the SMTP server's raw reply to include in a dead letter. Replies"
                                + " can contain addresses, which the log and the rest of the reason omit.");
    }
}
