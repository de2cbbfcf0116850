package io.effectivelyonce.core.data;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/**
 * Decodes Connect values that have several representations. Bytes arrive as an array or a buffer, and decimals as a
 * BigDecimal or a Debezium struct.
 */
public final class ConnectValues {
    /**
     * A short number can have a huge exponent: 1E+999999999 would need a gigabyte if it were written without the
     * exponent.
     */
    private static final int MAX_ZEROS = 1_000;

    private ConnectValues() {}

    public static boolean isBytes(Object value) {
        return value instanceof byte[] || value instanceof ByteBuffer;
    }

    /**
     * Returns the array itself, or a copy of the remaining bytes of a buffer. The position of the buffer does not
     * change.
     */
    public static byte[] bytes(Object value) {
        if (value instanceof ByteBuffer buffer) {
            byte[] copy = new byte[buffer.remaining()];
            buffer.duplicate().get(copy);
            return copy;
        }
        return (byte[]) value;
    }

    /**
     * Decodes Connect's decimal, or the struct that Debezium sends for a column without a declared scale. Returns empty
     * for any other value.
     */
    public static Optional<BigDecimal> decimal(Object value) {
        if (value instanceof Struct struct
                && LogicalType.of(struct.schema()) == LogicalType.DECIMAL
                && part(struct, "scale") instanceof Integer scale
                && isBytes(part(struct, "value"))) {
            byte[] unscaled = bytes(part(struct, "value"));
            return unscaled.length == 0
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(new BigInteger(unscaled), scale));
        }
        return value instanceof BigDecimal decimal ? Optional.of(decimal) : Optional.empty();
    }

    /** Formats the number without an exponent, unless that would add too many zeros. */
    public static String plain(BigDecimal number) {
        return Math.abs((long) number.scale()) > MAX_ZEROS ? number.toString() : number.toPlainString();
    }

    /** Returns the value of a field; null if the struct has no such field. */
    public static Object part(Struct struct, String name) {
        Field field = struct.schema().field(name);
        return field == null ? null : struct.get(field);
    }

    /**
     * Returns the string form of a binary ID: the usual notation of a UUID for 16 bytes, and otherwise hexadecimal
     * digits.
     */
    public static String idText(byte[] id) {
        if (id.length != 2 * Long.BYTES) {
            return HexFormat.of().formatHex(id);
        }
        ByteBuffer halves = ByteBuffer.wrap(id);
        return new UUID(halves.getLong(), halves.getLong()).toString();
    }
}
