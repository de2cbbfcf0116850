package io.effectivelyonce.outbox.message;

import io.effectivelyonce.outbox.cache.BoundedCache;
import io.effectivelyonce.outbox.json.JsonObjectReader;
import io.effectivelyonce.outbox.json.JsonObjectReader.Member;
import io.effectivelyonce.outbox.json.UnusableJsonException;
import io.effectivelyonce.outbox.row.ChangeEvent;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.OutboxColumns;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.RowReference;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * An outbox without a table: logical messages whose content is a JSON object with the columns of an outbox row.
 * Messages with other prefixes are not affected.
 */
public final class LogicalMessageOutbox {
    /** What happens to a non-transactional message, which is delivered even if the transaction was rolled back. */
    public enum OnNonTransactional {
        REFUSE,
        ROUTE,
        DROP
    }

    private final List<Pattern> prefixes;
    private final OnNonTransactional onNonTransactional;
    private final String refusingOption;
    private final OutboxColumns names;
    private final MessageRowBuilder rows;
    private final BoundedCache<String, Boolean> matches = BoundedCache.withStringKeys();

    /**
     * @param prefixes the prefixes of messages that are outbox rows; if empty, there is no such outbox
     * @param refusingOption the option that the error names if a message is refused
     */
    public LogicalMessageOutbox(
            List<Pattern> prefixes, OnNonTransactional onNonTransactional, String refusingOption, OutboxColumns names) {
        this.prefixes = prefixes;
        this.onNonTransactional = onNonTransactional;
        this.refusingOption = refusingOption;
        this.names = names;
        this.rows = new MessageRowBuilder(names.payload());
    }

    /** Whether the record is a message of this outbox. */
    public boolean includes(ConnectRecord<?> record) {
        return !prefixes.isEmpty()
                && LogicalMessage.in(record).map(this::includesPrefix).orElse(false);
    }

    private boolean includesPrefix(LogicalMessage message) {
        return matches.get(
                message.prefix(),
                prefix -> prefixes.stream()
                        .anyMatch(pattern -> pattern.matcher(prefix).matches()));
    }

    /** Whether a message of this outbox becomes an event; throws if it is refused. */
    public boolean routes(ConnectRecord<?> record) {
        LogicalMessage message = message(record);
        ChangeEvent event = ChangeEvent.of(record, message.origin());
        if (onNonTransactional == OnNonTransactional.ROUTE || LogicalMessage.isTransactional(event)) {
            return true;
        }
        if (onNonTransactional == OnNonTransactional.DROP) {
            return false;
        }
        throw new InvalidRowException(
                row(record).reference(),
                "source.txId",
                "the ID of the transaction that wrote the message (" + refusingOption + ")",
                "a non-transactional message, which remains if the transaction is rolled back");
    }

    /** The outbox row in a message of this outbox. */
    public OutboxRow row(ConnectRecord<?> record) {
        LogicalMessage message = message(record);
        ChangeEvent event = ChangeEvent.of(record, message.origin());
        Map<String, Member> members = members(message);
        Member id = members.get(names.id());
        RowReference reference = event.reference(id == null || id.text() == null ? RowReference.UNKNOWN_ID : id.text());
        return OutboxRow.of(event, rows.of(record.topic(), reference, members), names);
    }

    /** The content of a message that contains no valid row. */
    public SchemaAndValue content(ConnectRecord<?> record) {
        String content = LogicalMessageDecoder.raw(message(record).content());
        return content == null ? SchemaAndValue.NULL : new SchemaAndValue(Schema.OPTIONAL_STRING_SCHEMA, content);
    }

    private static LogicalMessage message(ConnectRecord<?> record) {
        return LogicalMessage.in(record).orElseThrow();
    }

    private static Map<String, Member> members(LogicalMessage message) {
        try {
            return JsonObjectReader.of(message.document());
        } catch (UnusableJsonException e) {
            throw new InvalidRowException(
                    new RowReference(message.origin(), RowReference.UNKNOWN_ID),
                    "content",
                    "a JSON object with the columns of an outbox row",
                    e.getMessage());
        }
    }
}
