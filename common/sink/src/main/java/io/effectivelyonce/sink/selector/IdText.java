package io.effectivelyonce.sink.selector;

import io.effectivelyonce.sink.RecordException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;

/**
 * Converts an id to text. Ids are compared as text, so two different ids must never become equal. An id in a header that the
 * header converter has converted ({@code 007} becomes the number 7) is therefore refused, and so is a type whose values can
 * be written in more than one way.
 */
public final class IdText {
    /**
     * Matches the result of {@code toString()} for a ByteBuffer, which is the same for all ids, and for a byte array, which
     * differs each time.
     */
    private static final Pattern LOST_BYTES =
            Pattern.compile("java\\.nio\\.\\w*ByteBufferR?\\[pos=.*]|\\[B@\\p{XDigit}{1,8}");

    private IdText() {}

    /**
     * Refuses the text that StringConverter writes in place of bytes.
     *
     * @param place where the text came from
     */
    public static void requireNoLostBytes(Object place, String text) {
        if ((text.startsWith("java.nio.") || text.startsWith("[B@"))
                && LOST_BYTES.matcher(text).matches()) {
            throw new RecordException(place
                    + " is the name of a Java object, not an id: the producer's StringConverter was given bytes, and they"
                    + " are lost. Set binary.id.handling.mode=text on the outbox transform, or binary.handling.mode=hex on Debezium's connector, and"
                    + " publish the events again");
        }
    }

    /**
     * Returns the id as text, without any change of case or blanks.
     *
     * @param selector where the id came from
     * @param found a value that is not null
     * @throws RecordException if the value is neither text nor a whole number, or is a number from a header
     */
    public static String of(Selector selector, SelectedValue found) {
        Object value = found.value();
        if (value instanceof String text) {
            requireNoLostBytes(selector, text);
            return text;
        }
        if (selector.root() == SelectorRoot.HEADER) {
            throw new RecordException(selector + " is " + typeOf(found)
                    + ", not text: the header converter has converted it, so two ids could have become one. Set"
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
                + "; an id must be text or a whole number: name another field, or use a converter or a transform that"
                + " makes a text of it");
    }

    /**
     * Returns the type of an event as text, so that it can be compared with the types that the configuration lists. Unlike
     * an id, the value may also be a boolean or a decimal.
     */
    public static String ofKind(Selector selector, SelectedValue found) {
        Object value = found.value();
        if (value instanceof String text) {
            return text;
        }
        boolean decimal = value instanceof Double || value instanceof Float || value instanceof BigDecimal;
        return value instanceof Boolean || (decimal && selector.root() != SelectorRoot.HEADER)
                ? value.toString()
                : of(selector, found);
    }

    private static String typeOf(SelectedValue found) {
        Schema schema = found.schema();
        if (schema == null) {
            return "of type " + found.value().getClass().getSimpleName();
        }
        return "of type " + (schema.name() == null ? schema.type().getName() : schema.name());
    }
}
