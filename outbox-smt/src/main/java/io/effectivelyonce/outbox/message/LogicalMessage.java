package io.effectivelyonce.outbox.message;

import io.effectivelyonce.outbox.row.ChangeEvent;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.RowReference;
import io.effectivelyonce.outbox.row.TypeDescription;
import java.util.Optional;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/**
 * A message that {@code pg_logical_emit_message} wrote to the log, as Debezium's PostgreSQL connector delivers it.
 *
 * @param prefix the prefix of the message
 * @param message the struct with prefix and content
 */
record LogicalMessage(String prefix, Struct message) {
    private static final String SCHEMA = "io.debezium.connector.postgresql.MessageValue";

    /** The message in the record; empty for any other record. */
    static Optional<LogicalMessage> in(ConnectRecord<?> record) {
        if (record.valueSchema() == null
                || !SCHEMA.equals(record.valueSchema().name())
                || !(record.value() instanceof Struct value)
                || value.schema().field("message") == null
                || !(value.get("message") instanceof Struct message)
                || message.schema().field("prefix") == null
                || !(message.get("prefix") instanceof String prefix)) {
            return Optional.empty();
        }
        return Optional.of(new LogicalMessage(prefix, message));
    }

    /** The name of the message in errors, which is used instead of a table. */
    String origin() {
        return "pg_logical_emit_message('" + prefix + "')";
    }

    /** The content in the type in which it was delivered. */
    Object content() {
        return message.schema().field("content") == null ? null : message.get("content");
    }

    /** Whether the message is transactional. Only then does the connector add the ID of the transaction. */
    static boolean isTransactional(ChangeEvent event) {
        Struct source = event.source();
        if (source == null) {
            return false;
        }
        Field transaction = source.schema().field("txId");
        return transaction != null && source.get(transaction) != null;
    }

    /** The decoded content. */
    String document() {
        return LogicalMessageDecoder.document(content())
                .orElseThrow(() -> new InvalidRowException(
                        new RowReference(origin(), RowReference.UNKNOWN_ID),
                        "content",
                        "a JSON object in UTF-8, as bytes or as base64 or hexadecimal text",
                        content() == null ? TypeDescription.NULL : "something else"));
    }
}
