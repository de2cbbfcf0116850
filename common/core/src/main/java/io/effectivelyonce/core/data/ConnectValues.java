package io.effectivelyonce.core.data;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/** Decodes bytes and decimals, each of which comes in two forms. */
public final class ConnectValues {
    /** A short number can have a huge exponent: 1E+999999999 would need a gigabyte without it. */
    private static final int MOST_ZEROS = 1_000;

    private ConnectValues() {}

    public static boolean isBytes(Object value) {
        return value instanceof byte[] || value instanceof ByteBuffer;
    }

    /** The array itself, or a copy of what remains in a buffer, whose position stays. */
    public static byte[] bytes(Object value) {
        if (value instanceof ByteBuffer buffer) {
            byte[] copy = new byte[buffer.remaining()];
            buffer.duplicate().get(copy);
            return copy;
        }
        return (byte[]) value;
    }

    /** Connect's decimal, or Debezium's struct for a column without a declared scale; empty for any other value. */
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

    /** The number without an exponent, unless that would add too many zeros. */
    public static String plain(BigDecimal number) {
        return Math.abs((long) number.scale()) > MOST_ZEROS ? number.toString() : number.toPlainString();
    }

    /** The value of a field; null if the struct has no such field. */
    public static Object part(Struct struct, String name) {
        Field field = struct.schema().field(name);
        return field == null ? null : struct.get(field);
    }
}
