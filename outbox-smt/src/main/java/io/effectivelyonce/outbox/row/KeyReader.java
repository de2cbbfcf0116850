package io.effectivelyonce.outbox.row;

import io.effectivelyonce.outbox.json.JsonObjectReader;
import io.effectivelyonce.outbox.json.JsonObjectReader.Kind;
import io.effectivelyonce.outbox.json.JsonObjectReader.Member;
import io.effectivelyonce.outbox.json.UnusableJsonException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Reads the key of a row that has no key column. The key is either a field of a JSON column, or absent. */
final class KeyReader {
    private static final String EXPECTED = "a JSON field with a string or a number";

    private KeyReader() {}

    /** @param path empty, or a column and the names of fields, joined by dots */
    static SchemaAndValue of(OutboxRow row, String path) {
        if (path.isEmpty()) {
            return new SchemaAndValue(Schema.OPTIONAL_STRING_SCHEMA, null);
        }
        String[] names = path.split("\\.", -1);
        if (!row.has(names[0])) {
            return row.column(path);
        }
        Member member = new Member(Kind.DOCUMENT, row.text(names[0]));
        try {
            for (int i = 1; i < names.length; i++) {
                member = member.kind() == Kind.DOCUMENT
                        ? JsonObjectReader.of(member.text()).get(names[i])
                        : null;
                if (member == null) {
                    throw row.invalid(path, EXPECTED, "no such field");
                }
            }
        } catch (UnusableJsonException e) {
            throw row.invalid(path, EXPECTED, e.getMessage());
        }
        if (member.kind() == Kind.DOCUMENT) {
            throw row.invalid(path, EXPECTED, "an object or an array");
        }
        return new SchemaAndValue(Schema.OPTIONAL_STRING_SCHEMA, member.text());
    }
}
