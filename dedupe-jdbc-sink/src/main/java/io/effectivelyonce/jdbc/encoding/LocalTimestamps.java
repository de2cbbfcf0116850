package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/**
 * Handles Debezium's timestamps without a time zone, which are sent as if they were in UTC. For a timestamptz column,
 * they are interpreted in {@code db.timezone}. A key value stays in UTC, so that it still matches the stored rows.
 */
public final class LocalTimestamps {
    /** The schema parameter that marks the timestamp of a key. */
    private static final String KEY = "io.effectivelyonce.key";

    private static final Pattern UTC_OFFSET = Pattern.compile("Z|\\+00(:?00)?");

    private LocalTimestamps() {}

    public static boolean isLocal(Schema schema) {
        return LogicalType.of(schema) == LogicalType.TIMESTAMP;
    }

    /** Marks a timestamp so that it stays in UTC. Any other value is returned unchanged. */
    public static SelectedValue asKey(SelectedValue value) {
        Schema schema = value.schema();
        return isLocal(schema) && value.hasValue()
                ? SelectedValue.of(
                        SchemaBuilder.type(schema.type())
                                .name(schema.name())
                                .parameter(KEY, "")
                                .build(),
                        value.value())
                : value;
    }

    /** Removes the offset from an encoded local timestamp or an array of them, so that the session's zone applies. */
    public static String withoutOffset(Schema schema, String encoded) {
        if (schema != null && schema.type() == Schema.Type.ARRAY) {
            return withoutOffset(schema.valueSchema(), encoded);
        }
        return isLocal(schema)
                        && (schema.parameters() == null || !schema.parameters().containsKey(KEY))
                ? UTC_OFFSET.matcher(encoded).replaceAll("")
                : encoded;
    }
}
