package io.effectivelyonce.sink.json;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/** Formats values of logical types for documents and requests, so that they look as they do in the source table. */
final class LogicalValueFormatter {

    /** JSON that is written unchanged. */
    record Json(String text) {}

    private LogicalValueFormatter() {}

    /**
     * Returns the value as a string, number, list, map or {@link Json}; the value itself if the schema's name doesn't
     * change its meaning.
     *
     * @throws DateTimeException if the value is out of range for its type
     */
    static Object of(Schema schema, Object value, ValueFormat format) {
        LogicalType type = LogicalType.of(schema);
        if (type.isTemporal() || value instanceof Date) {
            if (format.numericDates()) {
                return value instanceof Date ? (Object) TimeValues.count(schema, value) : value;
            }
            // A time that arrives as a struct stays a struct, because existing indices and endpoints rely on its
            // fields.
            return value instanceof Struct ? value : time(type, schema, value, format);
        }
        return switch (type) {
            case JSON -> new Json((String) value);
            case DECIMAL ->
                value instanceof Struct ? ConnectValues.decimal(value).orElseThrow(ArithmeticException::new) : value;
            case BITS -> bits(schema, ConnectValues.bytes(value));
            case ENUM_SET -> ((String) value).isEmpty() ? List.of() : List.of(((String) value).split(","));
            case GEOMETRY -> geometry((Struct) value);
            default -> value;
        };
    }

    /**
     * A date field of an index accepts no year after 9999 in ISO 8601, but it accepts any time as milliseconds since
     * 1970.
     */
    private static String time(LogicalType type, Schema schema, Object value, ValueFormat format) {
        String text = TemporalText.of(schema, value);
        if (!text.startsWith("+") || format.repeatable()) {
            return text;
        }
        Instant at = type == LogicalType.DATE
                ? TimeValues.date(schema, value).atStartOfDay().toInstant(ZoneOffset.UTC)
                : TimeValues.instant(schema, value);
        return Long.toString(at.toEpochMilli());
    }

    /**
     * Formats a bit string with the highest bit first, as databases print them. Debezium sends the lowest byte first.
     */
    private static String bits(Schema schema, byte[] bytes) {
        int length = bytes.length * Byte.SIZE;
        String stated = schema.parameters() == null ? null : schema.parameters().get("length");
        if (stated != null && Long.parseLong(stated) < length) {
            length = Integer.parseInt(stated);
        }
        if (length < 0) {
            throw new DataException("the length is negative");
        }
        StringBuilder text = new StringBuilder(length);
        for (int bit = length - 1; bit >= 0; bit--) {
            text.append((bytes[bit / Byte.SIZE] >> (bit % Byte.SIZE) & 1) == 0 ? '0' : '1');
        }
        return text.toString();
    }

    private static Object geometry(Struct geometry) {
        Object binary = geometry.get("wkb");
        if (binary == null && (geometry.get("x") == null || geometry.get("y") == null)) {
            throw new DataException("the shape has no coordinates");
        }
        return binary == null
                ? GeoJson.point(geometry.getFloat64("x"), geometry.getFloat64("y"))
                : GeoJson.of(ConnectValues.bytes(binary))
                        .map(Object.class::cast)
                        .orElse(geometry);
    }
}
