package io.effectivelyonce.sink.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Converts values of logical types, which have a named schema: Connect's dates, and Debezium's types for database columns. In JSON they
 * look as they do in the table.
 */
final class LogicalValue {
    static final String VARIABLE_SCALE_DECIMAL = "io.debezium.data.VariableScaleDecimal";

    private static final long MILLIS = 1_000L;
    private static final long MICROS = 1_000_000L;
    private static final long NANOS = 1_000_000_000L;
    private static final long DAY_IN_MILLIS = Duration.ofDays(1).toMillis();

    /** JSON that is written unchanged. */
    record Json(String text) {}

    private LogicalValue() {}

    /**
     * The value as a string, number, list, map or {@link Json}; the value itself if the schema's name doesn't change its meaning.
     *
     * @throws DateTimeException if the value is out of range for its type
     */
    static Object of(Schema schema, Object value, boolean numericDates) {
        return switch (schema.name()) {
            case "io.debezium.data.Json" -> new Json((String) value);
            case VARIABLE_SCALE_DECIMAL -> decimal((Struct) value);
            case "io.debezium.data.Bits" -> bits(schema, bytes(value));
            case "io.debezium.data.EnumSet" ->
                ((String) value).isEmpty() ? List.of() : List.of(((String) value).split(","));
            case "io.debezium.data.geometry.Geometry",
                    "io.debezium.data.geometry.Geography",
                    "io.debezium.data.geometry.Point" -> geometry((Struct) value);
            case org.apache.kafka.connect.data.Date.LOGICAL_NAME -> {
                long day = Math.floorDiv(((Date) value).toInstant().toEpochMilli(), DAY_IN_MILLIS);
                yield numericDates ? (Object) day : TemporalText.date(day);
            }
            default -> numericDates ? value : temporal(schema.name(), value);
        };
    }

    private static Object temporal(String name, Object value) {
        return switch (name) {
            case org.apache.kafka.connect.data.Time.LOGICAL_NAME ->
                TemporalText.time(Math.multiplyExact(((Date) value).toInstant().toEpochMilli(), MICROS));
            case "io.debezium.time.Date" -> TemporalText.date(whole(value));
            case "io.debezium.time.IsoDate" -> ((String) value).replace("Z", "");
            case "io.debezium.time.Timestamp" -> TemporalText.timestamp(whole(value), MILLIS);
            case "io.debezium.time.MicroTimestamp" -> TemporalText.timestamp(whole(value), MICROS);
            case "io.debezium.time.NanoTimestamp" -> TemporalText.timestamp(whole(value), NANOS);
            case "io.debezium.time.ZonedTimestamp", "io.debezium.time.IsoTimestamp" ->
                TemporalText.timestamp((String) value);
            case "io.debezium.time.Time" -> TemporalText.time(whole(value) * MICROS);
            case "io.debezium.time.MicroTime" -> TemporalText.time(whole(value) * MILLIS);
            case "io.debezium.time.NanoTime" -> TemporalText.time(whole(value));
            case "io.debezium.time.MicroDuration" -> duration(whole(value), MICROS);
            case "io.debezium.time.NanoDuration" -> duration(whole(value), NANOS);
            default -> value;
        };
    }

    private static long whole(Object value) {
        return ((Number) value).longValue();
    }

    private static String duration(long amount, long unitsPerSecond) {
        return Duration.ofSeconds(
                        Math.floorDiv(amount, unitsPerSecond),
                        Math.floorMod(amount, unitsPerSecond) * (NANOS / unitsPerSecond))
                .toString();
    }

    /** A number that contains its own scale. */
    static BigDecimal decimal(Struct number) {
        return new BigDecimal(new BigInteger(bytes(number.get("value"))), number.getInt32("scale"));
    }

    /** The highest bit first, as databases print them. Debezium sends the lowest byte first. */
    private static String bits(Schema schema, byte[] bytes) {
        int length = bytes.length * Byte.SIZE;
        String stated = schema.parameters() == null ? null : schema.parameters().get("length");
        if (stated != null && Long.parseLong(stated) < length) {
            length = Integer.parseInt(stated);
        }
        StringBuilder text = new StringBuilder(length);
        for (int bit = length - 1; bit >= 0; bit--) {
            text.append((bytes[bit / Byte.SIZE] >> (bit % Byte.SIZE) & 1) == 0 ? '0' : '1');
        }
        return text.toString();
    }

    private static Object geometry(Struct geometry) {
        Object binary = geometry.get("wkb");
        return binary == null
                ? GeoJson.point(geometry.getFloat64("x"), geometry.getFloat64("y"))
                : GeoJson.of(bytes(binary)).map(Object.class::cast).orElse(geometry);
    }

    private static byte[] bytes(Object value) {
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        ByteBuffer buffer = ((ByteBuffer) value).duplicate();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
