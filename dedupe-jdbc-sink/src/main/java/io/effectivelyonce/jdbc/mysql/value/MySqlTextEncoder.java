package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.jdbc.encoding.JsonEncoder;
import io.effectivelyonce.jdbc.encoding.NumberText;
import io.effectivelyonce.jdbc.encoding.TimeEncoder;
import io.effectivelyonce.jdbc.encoding.ValueLoss;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Encodes values for text, JSON, enum and set columns. */
final class MySqlTextEncoder {
    /** MySQL's latin1 consists of the characters of windows-1252 and five control characters. */
    private static final Charset LATIN1 = Charset.forName("windows-1252");

    private static final Pattern LATIN1_CONTROLS = Pattern.compile("[\\x81\\x8d\\x8f\\x90\\x9d]");

    /** A number with fewer digits and points is never rounded. */
    private static final int LONG_NUMBER = 17;

    /** Matches a JSON string, which is to be skipped, or a number that may have more digits than a double keeps. */
    private static final Pattern JSON_TOKEN =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?|(?=[\\d.]{" + LONG_NUMBER + "})(\\d{1,99}(?:\\.\\d{1,99})?)");

    private MySqlTextEncoder() {}

    static String of(SelectedValue selected, MySqlType type, boolean decodesJson, Consumer<ValueLoss> losses) {
        if (type.name().equals("set") && selected.value() instanceof List<?> members) {
            return labels(members.stream().map(String::valueOf).toList(), type);
        }
        String text = text(selected.schema(), selected.value(), type, decodesJson);
        if (!Surrogates.arePaired(text)) {
            throw type.invalidValue(
                    "the string contains half of a character (an unpaired surrogate)",
                    "make the producer send whole characters");
        }
        return switch (type.name()) {
            case "enum" -> labels(List.of(text), type);
            case "set" -> text.isEmpty() ? text : labels(List.of(text.split(",", -1)), type);
            case "json" -> type.equals(MySqlType.JSON_ARGUMENT) ? text : json(text, losses);
            case "uuid" -> uuid(text, type);
            case "char" -> requireFit(MySqlValues.withoutPadding(text), type);
            default -> requireFit(text, type);
        };
    }

    private static String text(Schema schema, Object value, MySqlType type, boolean decodesJson) {
        if (value instanceof String text) {
            return text;
        }
        if (!type.name().equals("json")) {
            if (value instanceof Date || LogicalType.of(schema).isTemporal()) {
                return time(schema, value, type);
            }
            if (value instanceof Number number) {
                return NumberText.asText(schema, number);
            }
            if (ConnectValues.isBytes(value)) {
                throw type.invalidValue(
                        "the value is bytes",
                        "make the column a blob, or convert them to Base64 with Kafka's transform Cast"
                                + " (spec=NAME:string). A statement can also encode them, as in to_base64(:name)");
            }
            if (!(value instanceof Struct || value instanceof Map || value instanceof List)) {
                return value.toString();
            }
        }
        return decodesJson ? JsonEncoder.decoded(schema, value) : JsonEncoder.of(schema, value);
    }

    private static String time(Schema schema, Object value, MySqlType type) {
        try {
            return TimeEncoder.of(schema, value);
        } catch (DateTimeException | ArithmeticException | ClassCastException e) {
            throw type.invalidValue("the time is out of range");
        }
    }

    /** Unknown members are rejected, because the server would read a string of digits as the position of a member. */
    private static String labels(List<String> members, MySqlType type) {
        if (!type.labels().containsAll(members)) {
            throw type.invalidValue("the value is not in that list");
        }
        return type.labels().stream().filter(members::contains).collect(Collectors.joining(","));
    }

    private static String uuid(String text, MySqlType type) {
        if (!MySqlBytesEncoder.UUID_TEXT.matcher(text).matches()) {
            throw type.invalidValue("the string is not a UUID");
        }
        return text.toLowerCase(Locale.ROOT);
    }

    /** Returns the text unchanged, and reports each number in it that the server would round. */
    private static String json(String text, Consumer<ValueLoss> losses) {
        if (!mayHaveLongNumber(text)) {
            return text;
        }
        Matcher token = JSON_TOKEN.matcher(text);
        while (token.find()) {
            if (token.start(1) >= 0) {
                BigDecimal digits = new BigDecimal(token.group(1));
                BigDecimal number = text.startsWith("-", token.start(1) - 1) ? digits.negate() : digits;
                if (!isKeptInJson(number)) {
                    boolean hasExponent = text.regionMatches(true, token.end(1), "e", 0, 1);
                    losses.accept(
                            number.scale() == 0 && !hasExponent
                                    ? ValueLoss.WHOLE_NUMBER_IN_JSON
                                    : ValueLoss.DECLARED_PRECISION);
                }
            }
        }
        return text;
    }

    /** Looks for the digits and points that {@link #JSON_TOKEN} needs, which is much faster than that pattern. */
    private static boolean mayHaveLongNumber(String text) {
        int length = 0;
        for (int i = 0; i < text.length() && length < LONG_NUMBER; i++) {
            char c = text.charAt(i);
            length = (c >= '0' && c <= '9') || c == '.' ? length + 1 : 0;
        }
        return length == LONG_NUMBER;
    }

    /** The server keeps signed and unsigned integers of 64 bits, and turns any other number into a double. */
    private static boolean isKeptInJson(BigDecimal number) {
        int maxBits = number.signum() < 0 ? Long.SIZE - 1 : Long.SIZE;
        return (number.scale() == 0 && number.unscaledValue().bitLength() <= maxBits)
                || BigDecimal.valueOf(number.doubleValue()).compareTo(number) == 0;
    }

    /**
     * Length and character set are checked here. The server would silently cut off trailing spaces, and its error for a
     * key with an unsupported character would look like a problem with the table.
     */
    private static String requireFit(String text, MySqlType type) {
        if (isTooLong(text, type)) {
            throw type.invalidValue("the string is too long");
        }
        if (!type.collation().startsWith("utf8mb4") && !hasCharacters(type.charset(), text)) {
            throw unsupportedCharacter(type);
        }
        return text;
    }

    /** A declared length counts characters, and the capacity of a text type counts bytes. */
    private static boolean isTooLong(String text, MySqlType type) {
        if (type.length() >= 0) {
            return text.length() > type.length() && text.codePointCount(0, text.length()) > type.length();
        }
        // A Java character takes at most three bytes, so most texts needn't be encoded.
        if (3L * text.length() <= type.capacity()) {
            return false;
        }
        int bytes = type.collation().startsWith("utf8") ? text.getBytes(StandardCharsets.UTF_8).length : text.length();
        return bytes > type.capacity();
    }

    static RecordException unsupportedCharacter(MySqlType type) {
        return type.invalidValue(
                "the string has a character that the character set " + type.charset() + " lacks",
                "convert the column to utf8mb4");
    }

    /** Returns whether an encoded text certainly fits this character set. Only the server knows the other sets. */
    static boolean checksCharacters(String charset) {
        return charset.startsWith("utf")
                || Set.of("", "ucs2", "ascii", "latin1").contains(charset);
    }

    private static boolean hasCharacters(String charset, String text) {
        return switch (charset) {
            case "utf8", "utf8mb3", "ucs2" -> text.codePointCount(0, text.length()) == text.length();
            case "ascii" -> text.chars().allMatch(c -> c < 0x80);
            case "latin1" ->
                text.chars().allMatch(c -> c < 0x80)
                        || LATIN1.newEncoder()
                                .canEncode(LATIN1_CONTROLS.matcher(text).replaceAll(""));
            default -> true;
        };
    }
}
