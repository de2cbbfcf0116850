package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.data.ConnectValues;
import java.math.BigDecimal;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/**
 * Hashes Connect data to 64 bits. Unlike {@code hashCode()}, it reads the bytes of arrays, ignores schemas, and
 * produces different hashes for similar keys, so that equal hashes can be assumed to mean equal values. The hash of a
 * blocked key is stored, so the result for a value must never change.
 */
public final class Fingerprint {
    private static final int DEEPEST = 20;
    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** A longer number is hashed by its bytes, because printing its digits can take seconds. */
    private static final int MAX_PRINTED_DIGITS = 1_000;

    private Fingerprint() {}

    /** Returns the hash of a sequence after one more number has been added to it. */
    public static long combine(long hash, long next) {
        long mixed = (hash + 1) * ODD_MULTIPLIER + next;
        return mixed ^ (mixed >>> 29);
    }

    public static long of(Object value) {
        return of(value, 0);
    }

    private static long of(Object value, int depth) {
        if (value == null || depth > DEEPEST) {
            return 0;
        }
        long hash = 1;
        if (value instanceof String text) {
            for (int i = 0; i < text.length(); i++) {
                hash = combine(hash, text.charAt(i));
            }
        } else if (value instanceof Long
                || value instanceof Integer
                || value instanceof Short
                || value instanceof Byte) {
            hash = combine(-2, ((Number) value).longValue());
        } else if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                hash += ofField(field.name(), struct.getWithoutDefault(field.name()), depth);
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += ofField(entry.getKey(), entry.getValue(), depth);
            }
        } else if (value instanceof List<?> list) {
            for (Object item : list) {
                hash = combine(hash, of(item, depth + 1));
            }
        } else if (ConnectValues.isBytes(value)) {
            for (byte each : ConnectValues.bytes(value)) {
                hash = combine(hash, each);
            }
        } else if (value instanceof BigDecimal number && number.precision() > MAX_PRINTED_DIGITS) {
            hash = combine(of(number.unscaledValue().toByteArray(), depth), number.scale());
        } else {
            hash = of(textOf(value), depth);
        }
        return hash;
    }

    /** Returns the hash of a named value. Such hashes are added up, so that their order makes no difference. */
    public static long ofField(String name, Object value) {
        return ofField(name, value, 0);
    }

    private static long ofField(Object name, Object value, int depth) {
        return combine(combine(of(name, depth + 1), of(value, depth + 1)), 0);
    }

    /** The text of a date lacks its milliseconds, and the subclasses in java.sql reject {@code toInstant()}. */
    @SuppressWarnings("JavaUtilDate")
    private static String textOf(Object value) {
        return value instanceof Date date ? Long.toString(date.getTime()) : value.toString();
    }
}
