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
                        "Prefixes of logical messages (pg_logical_emit_message) that contain outbox rows, as regular"
                                + " expressions that match the whole prefix. The content is a JSON object with the"
                                + " outbox's columns, whose payload may be a nested document. Other messages are handed"
                                + " on unchanged.")
                .choice(
                        OutboxOptions.BEHAVIOR_ON_NONTRANSACTIONAL,
                        LogicalMessageOutbox.OnNonTransactional.REFUSE,
                        Importance.MEDIUM,
                        "What happens to a logical message with an outbox row if it is non-transactional, and so"
                                + " delivered even if the transaction was rolled back."
                                + " refuse: it is an invalid row, see " + BehaviorOptions.INVALID_ROW + "."
                                + " route: it is published. drop: it is left out.");
    }
}
