package io.effectivelyonce.sink.json;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.ParsingValidator;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.RecordException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Struct;

/**
 * Recognizes the placeholder that Debezium sends instead of a large value that an update didn't change: the database
 * doesn't log such a value again. The placeholder takes a form that fits the type of the column. The value can't be
 * taken from an earlier event, which may have been rejected or removed by compaction.
 */
public final class UnavailableValue {
    /** The fix leads to the check of the table, because that setting can make the application's updates fail. */
    public static final String FIX = "The source table needs REPLICA IDENTITY FULL, but check the table before you"
            + " set that: see docs/guides/change-data-capture.md#prepare-the-source";

    public static final String OPTION = "unavailable.value.placeholder";

    /** This instance has no placeholder, so it matches no value. */
    public static final UnavailableValue NONE = new UnavailableValue("");

    private static final String HEX = "hex:";

    /** The placeholder itself; empty if there is none. */
    private final byte[] bytes;

    /** The placeholder's forms as the text of a field. */
    private final List<String> strings;

    /** The placeholder's forms in JSON, with one character for each byte of their UTF-8. */
    private final List<String> inJson;

    private final ClaimCheckMarkers markers;

    /**
     * @param placeholder text, or {@code hex:} and hexadecimal bytes, as in Debezium's option; empty if there is no
     *     placeholder
     */
    public UnavailableValue(String placeholder) {
        this(placeholder, ClaimCheckMarkers.ACCEPTED);
    }

    private UnavailableValue(String placeholder, ClaimCheckMarkers markers) {
        this.markers = markers;
        bytes = bytesOf(placeholder);
        strings = bytes.length == 0 ? List.of() : strings(bytes);
        Stream<String> numbers = bytes.length == 0
                ? Stream.empty()
                : Stream.of(Arrays.toString(bytes).replace(" ", ""));
        inJson = Stream.concat(strings.stream().map(UnavailableValue::quoted), numbers)
                .map(text -> bytewise(text.getBytes(StandardCharsets.UTF_8)))
                .toList();
    }

    /**
     * Adds the option that sets the placeholder.
     *
     * @param effect sentences that say what the sink does with a record that contains the placeholder
     */
    public static void define(OptionGroup group, String effect) {
        group.add(
                OPTION,
                ConfigDef.Type.STRING,
                "__debezium_unavailable_value",
                ParsingValidator.of("text, or hex: and hexadecimal bytes", UnavailableValue::bytesOf),
                ConfigDef.Importance.LOW,
                "Debezium's placeholder for an unchanged large (TOASTed) value; empty disables the check. " + effect);
    }

    public static UnavailableValue of(OptionValues values) {
        return new UnavailableValue(values.text(OPTION), ClaimCheckMarkers.of(values.configured()));
    }

    /** Returns the check for Debezium's other substitute for a large value, which applies wherever this one does. */
    public ClaimCheckMarkers markers() {
        return markers;
    }

    private static byte[] bytesOf(String placeholder) {
        if (!placeholder.startsWith(HEX)) {
            return placeholder.getBytes(StandardCharsets.UTF_8);
        }
        try {
            return HexFormat.of().parseHex(placeholder.substring(HEX.length()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "starts with hex: and must continue with pairs of hexadecimal digits", e);
        }
    }

    private static List<String> strings(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Stream.of(
                        text,
                        // Debezium sends this form for an hstore column.
                        "{\"" + text + "\":\"" + text + "\"}",
                        // Debezium sends this form for an element of a uuid[] column.
                        UUID.nameUUIDFromBytes(bytes).toString(),
                        // Bytes have these forms in JSON, or with the binary.handling.mode of Debezium.
                        Base64.getEncoder().encodeToString(bytes),
                        Base64.getUrlEncoder().encodeToString(bytes),
                        HexFormat.of().formatHex(bytes))
                .distinct()
                .toList();
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\"", "\\\"") + "\"";
    }

    /** Returns whether this value of a field, or element of an array, is the placeholder. */
    public boolean is(Object value) {
        if (bytes.length == 0 || value == null || value instanceof Number) {
            return false;
        }
        if (value instanceof String text) {
            return strings.contains(text);
        }
        if (value instanceof byte[] given) {
            return Arrays.equals(given, bytes);
        }
        if (value instanceof ByteBuffer given) {
            return given.equals(ByteBuffer.wrap(bytes));
        }
        if (value instanceof List<?> list) {
            return (list.size() == 1 && is(list.get(0))) || isNumbers(list);
        }
        return value instanceof Map<?, ?> map
                && map.size() == 1
                && map.entrySet().stream().allMatch(entry -> is(entry.getKey()) && is(entry.getValue()));
    }

    /** Returns whether the placeholder is this value or anywhere in it. */
    public boolean occursInValue(Object value) {
        if (bytes.length == 0 || value instanceof Number) {
            return false;
        }
        if (value instanceof String text) {
            return is(text) || (text.startsWith("{") && occursInJson(text.getBytes(StandardCharsets.UTF_8)));
        }
        for (Object part : parts(value)) {
            if (occursInValue(part)) {
                return true;
            }
        }
        return is(value);
    }

    static Collection<?> parts(Object value) {
        if (value instanceof Struct struct) {
            return struct.schema().fields().stream().map(struct::get).toList();
        }
        if (value instanceof Map<?, ?> map) {
            return map.values();
        }
        return value instanceof List<?> list ? list : List.of();
    }

    /**
     * Returns an instance without a placeholder if the SQL statement contains it, because the statement then handles
     * the placeholder itself.
     */
    public UnavailableValue unlessNamedIn(String statement) {
        return strings.stream().anyMatch(statement::contains) ? new UnavailableValue("", markers) : this;
    }

    /**
     * Returns whether the list consists of the bytes of the placeholder as numbers, which is the form for a numeric
     * array column.
     */
    private boolean isNumbers(List<?> list) {
        if (list.size() != bytes.length) {
            return false;
        }
        for (int i = 0; i < bytes.length; i++) {
            if (!isNumber(list.get(i), bytes[i])) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNumber(Object element, byte expected) {
        Object number =
                element instanceof Struct ? ConnectValues.decimal(element).orElse(null) : element;
        return number instanceof Number known && known.doubleValue() == expected;
    }

    /** Returns whether JSON in UTF-8 contains the placeholder as a value. */
    public boolean occursInJson(byte[] json) {
        return !inJson.isEmpty() && inJson.stream().anyMatch(bytewise(json)::contains);
    }

    /** The JDK searches only in strings, and ISO 8859-1 makes one of any bytes without decoding them. */
    private static String bytewise(byte[] text) {
        return new String(text, StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns text or bytes that are sent unchanged.
     *
     * @throws RecordException if they contain the placeholder or a claim-check marker
     */
    public byte[] requireNotIn(byte[] json) {
        if (inJson.isEmpty() && markers == ClaimCheckMarkers.ACCEPTED) {
            return json;
        }
        String text = bytewise(json);
        if (inJson.stream().anyMatch(text::contains)) {
            throw fault("");
        }
        if (markers.occursInJson(text)) {
            throw ClaimCheckMarkers.fault("the value");
        }
        return json;
    }

    /**
     * Returns the exception for a record with the placeholder.
     *
     * @param where the location in the document; empty if it isn't known
     */
    public RecordException fault(String where) {
        return new RecordException("the value" + (where.isEmpty() ? "" : " at " + where)
                + " is Debezium's placeholder for an unchanged (TOASTed) value that the database did not send; the"
                + " document would lose that value. " + FIX
                + ". Then take a snapshot of it for the rows that have changed before (see "
                + MessageParts.REPAIR_OF_COPY + "). The placeholder is set by "
                + OPTION);
    }
}
