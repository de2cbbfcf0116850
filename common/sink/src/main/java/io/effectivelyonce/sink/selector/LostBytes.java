package io.effectivelyonce.sink.selector;

import io.effectivelyonce.sink.RecordException;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;

/**
 * Rejects a string as an ID or a key if a converter has lost some of its bytes, because different keys may then become
 * the same string.
 *
 * <p>StringConverter and the default header converter replace all bytes that aren't UTF-8 with the character U+FFFD.
 * That character is rejected only in text that they may have decoded. In JSON or Avro it is what the producer wrote, so
 * a table that has it in its primary key can be replicated.
 *
 * <p>A {@link Selector} specifies where the value was found: its root is a header, the key or the value, and it may
 * select a field within that root.
 */
public final class LostBytes {
    private static final char REPLACEMENT = '\uFFFD';

    /**
     * Matches the result of {@code toString()} for a ByteBuffer, which is the same for all IDs, and for a byte array,
     * which differs each time.
     */
    private static final Pattern OBJECT_NAME =
            Pattern.compile("java\\.nio\\.\\w*ByteBufferR?\\[pos=.*]|\\[B@\\p{XDigit}{1,8}");

    private LostBytes() {}

    /** Throws a {@link RecordException} if the value is text that has lost bytes, or a binary number read as text. */
    public static void refuse(Selector from, SelectedValue found) {
        if (!(found.value() instanceof String text)) {
            return;
        }
        if (isObjectName(text)) {
            throw new RecordException(from
                    + " is the name of a Java object, not an ID: the producer's StringConverter was given bytes, and"
                    + " they are lost. Set binary.id.handling.mode=text on the outbox transform, or"
                    + " binary.handling.mode=hex on Debezium's connector. Then republish the events that no other"
                    + " sink has applied");
        }
        // A small Long or Integer begins with a zero byte. Below 128 it loses no bytes, but it is rejected too.
        // Otherwise the target would store it under a wrong ID.
        boolean binaryNumber = text.length() <= Long.BYTES && text.startsWith("\0");
        boolean replaced = text.indexOf(REPLACEMENT) >= 0 && isReplacementFromConverter(from, found, text);
        if (mayComeFromRawBytes(from, found) && (binaryNumber || replaced)) {
            throw notText(from);
        }
    }

    /** The prefixes are tested first, so that ordinary IDs don't cost a match of the pattern. */
    private static boolean isObjectName(String text) {
        return (text.startsWith("java.nio.") || text.startsWith("[B@"))
                && OBJECT_NAME.matcher(text).matches();
    }

    /**
     * Returns whether the text's U+FFFD is assumed to come from a converter, and not from the producer. Transforms such
     * as Cast replace the converter's schema, so control characters count as a sign of binary data with any schema.
     */
    private static boolean isReplacementFromConverter(Selector from, SelectedValue found, String text) {
        return from.root() == SelectorRoot.HEADER || isOfStringConverter(found) || !hasOnlyTextCharacters(text);
    }

    /**
     * Also rejects longer text that begins with a zero byte. MySQL's default collation ignores control characters, so
     * it takes such binary keys for equal although no byte was lost.
     */
    public static void refuseInDatabase(Selector from, SelectedValue found) {
        refuse(from, found);
        if (found.value() instanceof String text && text.startsWith("\0") && mayComeFromRawBytes(from, found)) {
            throw notText(from);
        }
    }

    /**
     * Returns whether the value has U+FFFD but no control characters, so it may be used where it identifies nothing. A
     * header never may, because headers are often binary, and a fourth of all binary UUIDs have no control character.
     */
    public static boolean isDamagedText(Selector from, SelectedValue found) {
        return from.root() != SelectorRoot.HEADER
                && found.value() instanceof String text
                && text.indexOf(REPLACEMENT) >= 0
                && hasOnlyTextCharacters(text);
    }

    private static boolean hasOnlyTextCharacters(String text) {
        return text.chars().noneMatch(c -> c < ' ' && !Character.isWhitespace(c));
    }

    /** StringConverter returns this constant, whereas the converters that parse a format build schemas of their own. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isOfStringConverter(SelectedValue found) {
        return found.schema() == Schema.OPTIONAL_STRING_SCHEMA;
    }

    /**
     * Returns whether a converter may have decoded the value from raw bytes. A transform such as HoistField puts a
     * decoded key into a field, which keeps the converter's optional schema.
     */
    private static boolean mayComeFromRawBytes(Selector from, SelectedValue found) {
        return switch (from.root()) {
            case HEADER -> true;
            case KEY ->
                !from.isField() || (found.schema() != null && found.schema().isOptional());
            case VALUE -> !from.isField();
            default -> false;
        };
    }

    private static RecordException notText(Selector from) {
        String option = from.root().word() + ".converter";
        String fix = from.root() == SelectorRoot.HEADER
                ? "Have the producer write the header as text in UTF-8. If the connector reads only binary headers,"
                        + " set "
                        + option + "=org.apache.kafka.connect.converters.ByteArrayConverter instead"
                : "Set " + option + " to the converter for the producer's serializer:"
                        + " org.apache.kafka.connect.converters.LongConverter for a Long,"
                        + " org.apache.kafka.connect.converters.IntegerConverter for an Integer, or"
                        + " org.apache.kafka.connect.converters.ByteArrayConverter for other bytes";
        return new RecordException(from + " was read as text, but its bytes are binary or not UTF-8, so different IDs"
                + " could become one. " + fix);
    }
}
