package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.outbox.message.LogicalMessageOutbox;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options for logical messages that contain outbox rows. */
final class MessageOptions {
    private MessageOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        OutboxOptions.MESSAGE_PREFIXES,
                        ConfigDef.Type.LIST,
                        null,
                        RegexOption.listOf("regular expressions for prefixes, separated by commas", 0),
                        Importance.MEDIUM,
                        "The prefixes of logical messages (pg_logical_emit_message) that contain outbox rows, as"
                                + " regular expressions that match the whole prefix. A message is a JSON object of outbox"
                                + " columns; its payload may be a nested document. Other messages pass through unchanged.")
                .choice(
                        OutboxOptions.BEHAVIOR_ON_NONTRANSACTIONAL,
                        LogicalMessageOutbox.OnNonTransactional.REFUSE,
                        Importance.MEDIUM,
                        "How to handle an outbox row in a non-transactional logical message, which is delivered"
                                + " even if the transaction rolls back. refuse: the row is invalid; see "
                                + BehaviorOptions.INVALID_ROW + ". route: it is published. drop: it is dropped.");
    }
}
