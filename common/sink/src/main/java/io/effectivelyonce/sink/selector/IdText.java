package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.sink.RecordException;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Converts an ID to a string. IDs are compared as strings, so two different IDs must never become equal. An ID in a
 * header that the header converter has converted ({@code 007} becomes the number 7) is therefore rejected, and so is a
 * type whose values can be written in more than one way.
 */
public final class IdText {
    private IdText() {}

    /**
     * Returns the ID as text, without any change of case or blanks. Sixteen bytes become a UUID, and other bytes
     * hexadecimal digits.
     *
     * @param selector where the ID came from
     * @param selected a value that is not null
     * @throws RecordException if the value is not text, bytes or a whole number, is a number from a header, or has
     *     {@linkplain LostBytes lost bytes}
     */
    public static String of(Selector selector, SelectedValue selected) {
        SelectedValue found = UnionStructs.unwrap(selected);
        Object value = found.value();
        if (value instanceof String text) {
            LostBytes.refuse(selector, found);
            return text;
        }
        return ConnectValues.isBytes(value)
                ? ConnectValues.idText(ConnectValues.bytes(value))
                : ofNumber(selector, found);
    }

    private static String ofNumber(Selector selector, SelectedValue found) {
        Object value = found.value();
        if (selector.root() == SelectorRoot.HEADER) {
            throw new RecordException(selector + " is " + typeOf(found)
                    + ", not a string: the header converter has converted it, so two IDs could have become one. Set"
                    + " header.converter=org.apache.kafka.connect.storage.StringConverter on the connector");
        }
        if (value instanceof Long
                || value instanceof Integer
                || value instanceof BigInteger
                || value instanceof Short
                || value instanceof Byte) {
            return value.toString();
        }
        throw new RecordException(selector + " is " + typeOf(found)
                + "; an ID must be a string or a whole number: select another field, or convert it to a string with a"
                + " converter or transform");
    }

    /**
     * Returns the type of an event as text, so that it can be compared with the types that the configuration lists.
     * Unlike an ID, the value may also be a boolean, a decimal, or a struct, whose type is the name of its schema.
     */
    public static String ofKind(Selector selector, SelectedValue selected) {
        SelectedValue found = UnionStructs.unwrap(selected);
        Object value = found.value();
        if (value instanceof String text) {
            return text;
        }
        if (value instanceof Struct struct
                && struct.schema().name() != null
                && LogicalType.of(struct.schema()) == LogicalType.NONE) {
            return struct.schema().name();
        }
        if (selector.root() == SelectorRoot.HEADER && !(value instanceof Boolean)) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    selector + " is " + typeOf(found) + ", not a string: the header converter has converted it, so it"
                            + " may not match any listed type. Set"
                            + " header.converter=org.apache.kafka.connect.storage.StringConverter on the connector."
                            + " That changes the unit of a version that comes from a timestamp header");
        }
        boolean decimal = value instanceof Double || value instanceof Float || value instanceof BigDecimal;
        return value instanceof Boolean || decimal ? value.toString() : ofNumber(selector, found);
    }

    private static String typeOf(SelectedValue found) {
        Schema schema = found.schema();
        if (schema == null) {
            return "of type " + found.value().getClass().getSimpleName();
        }
        return "of type " + (schema.name() == null ? schema.type().getName() : schema.name());
    }
}
