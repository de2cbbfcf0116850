package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.jdbc.encoding.JsonEncoder;
import io.effectivelyonce.jdbc.encoding.TimeEncoder;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.TextValidator;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Encodes a value for a PostgreSQL type. Values are sent as text of unspecified type, so the server converts them to
 * the type that it expects, and numbers keep every digit.
 */
public final class ValueEncoder {
    private ValueEncoder() {}

    /**
     * Returns the text to bind, or null for a null value.
     *
     * @throws RecordException if the type can't represent the value
     */
    public static String of(SelectedValue selected, PostgresType type) {
        return of(selected.schema(), selected.value(), type);
    }

    static String of(Schema schema, Object value, PostgresType type) {
        return of(schema, value, type, /* decodesJson= */ false);
    }

    static String of(Schema schema, Object value, PostgresType type, boolean decodesJson) {
        if (value == null) {
            return null;
        }
        Optional<String> logical = LogicalTypeEncoder.of(schema, value, type);
        if (logical.isPresent()) {
            return checkedForDate(logical.get(), type);
        }
        if (value instanceof String text) {
            return TextEncoder.of(storable(text), type);
        }
        if (value instanceof Number number && !type.isJson()) {
            return NumberEncoder.of(schema, number, type);
        }
        if (value instanceof List<?> list && type.isArray()) {
            return array(schema, list, type.element(), decodesJson);
        }
        if (value instanceof List && type.isRange()) {
            // The server reads a JSON array of two values as a range.
            return TextEncoder.of(json(schema, value, decodesJson), type);
        }
        if (value instanceof Map<?, ?> map && type.isHstore()) {
            return HstoreEncoder.of(schema, map);
        }
        if (value instanceof Map || value instanceof Struct || value instanceof List || type.isJson()) {
            return json(schema, value, decodesJson);
        }
        if (ConnectValues.isBytes(value)) {
            return hex(ConnectValues.bytes(value), type);
        }
        if (value instanceof Boolean bit && type.isBitString()) {
            return bit ? "1" : "0";
        }
        return value instanceof Date ? checkedForDate(TimeEncoder.of(schema, value), type) : value.toString();
    }

    /** A timestamp fits a date only at midnight, even if it has a schema. */
    private static String checkedForDate(String time, PostgresType type) {
        return type.isDate() ? TimeTextEncoder.of(time, type) : time;
    }

    private static String json(Schema schema, Object value, boolean decodesJson) {
        return storable(decodesJson ? JsonEncoder.decoded(schema, value) : JsonEncoder.of(schema, value));
    }

    /**
     * Converts the record's timestamp, which Connect provides in milliseconds, to a temporal value if the column has a
     * date or timestamp type.
     */
    public static SelectedValue timestamp(SelectedValue millis, PostgresType type) {
        return type.isDateOrTimestamp() ? SelectedValue.of(Timestamp.SCHEMA, millis.value()) : millis;
    }

    private static String storable(String text) {
        return TextValidator.requireValid("a string", text);
    }

    private static String hex(byte[] bytes, PostgresType type) {
        if (!type.isBytes()) {
            throw new RecordException("the database expects " + type.name()
                    + ", but the value is bytes; make the column bytea, or convert them to Base64 with Kafka's transform Cast"
                    + " (spec=NAME:string). A statement can also encode them, as in encode(:name, 'base64')");
        }
        return "\\x" + HexFormat.of().formatHex(bytes);
    }

    /** Returns the text, or null, quoted as an element of an array literal. */
    public static String element(String text) {
        StringBuilder element = new StringBuilder();
        element(text, element);
        return element.toString();
    }

    /** Appends text, or null, as an element of an array literal. */
    public static void element(String text, StringBuilder to) {
        if (text == null) {
            to.append("NULL");
        } else {
            to.append('"')
                    .append(text.replace("\\", "\\\\").replace("\"", "\\\""))
                    .append('"');
        }
    }

    /** Appends a row for COPY in text format. */
    public static void line(List<String> textValues, StringBuilder to) {
        String before = "";
        for (String text : textValues) {
            to.append(before).append(text == null ? "\\N" : escaped(text));
            before = "\t";
        }
        to.append('\n');
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t");
    }

    private static String array(Schema schema, List<?> items, PostgresType element, boolean decodesJson) {
        Schema each = schema == null ? null : schema.valueSchema();
        StringJoiner literal = new StringJoiner(",", "{", "}");
        for (Object item : items) {
            if (item instanceof List<?> nested && !element.isJson()) {
                literal.add(array(each, nested, element, decodesJson));
            } else {
                literal.add(element(of(each, item, element, decodesJson)));
            }
        }
        return literal.toString();
    }
}
