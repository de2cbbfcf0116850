package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Struct;

/** Encodes values for binary, vector and geometry columns. */
final class MySqlBytesEncoder {
    static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final int UUID_BYTES = 16;

    private MySqlBytesEncoder() {}

    static byte[] of(SelectedValue selected, MySqlType type) {
        Object value = selected.value();
        if (value instanceof Struct shape && ConnectValues.isBytes(ConnectValues.part(shape, "wkb"))) {
            value = ConnectValues.part(shape, "wkb");
            if (type.family() == MySqlType.Family.GEOMETRY) {
                return geometry(ConnectValues.bytes(value), ConnectValues.part(shape, "srid"));
            }
        }
        if (value instanceof List<?> numbers && type.name().equals("vector")) {
            return vector(numbers, type);
        }
        if (isUuidFor(type, value)) {
            return HexFormat.of().parseHex(value.toString().replace("-", ""));
        }
        if (!ConnectValues.isBytes(value)) {
            throw type.invalidValue(
                    "the value is not bytes, and its encoding is unknown",
                    "use a converter that keeps schemas, or make the column text. A statement can also decode it, as"
                            + " in from_base64(:name) or unhex(:name)");
        }
        byte[] bytes = ConnectValues.bytes(value);
        boolean fits = switch (type.name()) {
            // The server would pad a shorter value with zero bytes.
            case "binary" -> bytes.length == type.length();
            case "varbinary" -> bytes.length <= type.length();
            default -> bytes.length <= type.capacity();
        };
        if (!fits) {
            throw type.invalidValue("the value has " + bytes.length + " bytes");
        }
        return bytes;
    }

    static boolean isUuidFor(MySqlType type, Object value) {
        return value instanceof String text
                && type.length() == UUID_BYTES
                && UUID_TEXT.matcher(text).matches();
    }

    /**
     * Returns the geometry in the server's internal format: the spatial reference ID, followed by well-known binary.
     */
    private static byte[] geometry(byte[] wkb, Object srid) {
        return ByteBuffer.allocate(Integer.BYTES + wkb.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(srid instanceof Integer known ? known : 0)
                .put(wkb)
                .array();
    }

    private static byte[] vector(List<?> numbers, MySqlType type) {
        ByteBuffer floats = ByteBuffer.allocate(Float.BYTES * numbers.size()).order(ByteOrder.LITTLE_ENDIAN);
        for (Object item : numbers) {
            if (!(item instanceof Number number) || !Float.isFinite(number.floatValue())) {
                throw type.invalidValue("an element of the array is not a number, or is too large");
            }
            floats.putFloat(number.floatValue());
        }
        return floats.array();
    }
}
