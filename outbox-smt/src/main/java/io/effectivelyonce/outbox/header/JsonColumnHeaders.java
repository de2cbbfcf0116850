package io.effectivelyonce.outbox.header;

import io.effectivelyonce.outbox.json.JsonObjectReader;
import io.effectivelyonce.outbox.json.JsonObjectReader.Member;
import io.effectivelyonce.outbox.json.UnusableJsonException;
import io.effectivelyonce.outbox.row.OutboxRow;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.Headers;

/**
 * Headers from a column with a JSON object: each member becomes a header. All of them are strings with the text in the
 * document, so that numbers are never rounded. A null becomes a header without a value.
 *
 * @param column the column; if it is null, there are no such headers
 * @param reserved the names of the event's other headers
 */
public record JsonColumnHeaders(String column, Set<String> reserved) implements HeaderWriter {
    @Override
    public void write(HeaderContext event, Headers headers) {
        OutboxRow row = event.row();
        if (row.stored(column) == null) {
            return;
        }
        members(row).forEach((name, member) -> {
            if (name.isEmpty() || reserved.contains(name)) {
                throw row.invalid(
                        column,
                        "a JSON object with names that no other header of the event has",
                        "the name '" + name + "'");
            }
            HeaderWriter.set(headers, name, member.text(), Schema.OPTIONAL_STRING_SCHEMA);
        });
    }

    private Map<String, Member> members(OutboxRow row) {
        try {
            return JsonObjectReader.of(row.text(column));
        } catch (UnusableJsonException e) {
            throw row.invalid(column, "a JSON object of headers", e.getMessage());
        }
    }
}
