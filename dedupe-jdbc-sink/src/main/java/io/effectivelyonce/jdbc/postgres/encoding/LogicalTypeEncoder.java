package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.jdbc.encoding.TimeEncoder;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Encodes values whose schema name defines their meaning: Debezium's semantic types, and the unions of the Avro and
 * Protobuf converters. Integers for a numeric column are left as they are.
 */
final class LogicalTypeEncoder {

    /** This flag marks the extended form of well-known binary (WKB), which contains a spatial reference ID (SRID). */
    private static final int HAS_SRID = 0x20000000;

    /** Bit strings are padded to the length in their schema up to this many bits. */
    private static final int MAX_BITS = 4_096;

    private LogicalTypeEncoder() {}

    /** Returns the text to bind, or empty if the value needs no special encoding for the type. */
    static Optional<String> of(Schema schema, Object value, PostgresType type) {
        if (schema == null || schema.name() == null) {
            return Optional.empty();
        }
        LogicalType logical = LogicalType.of(schema);
        try {
            if (logical.isTemporal()) {
                return time(logical, schema, value, type);
            }
            if (value instanceof Struct struct) {
                return struct(logical, struct, type);
            }
            if (logical == LogicalType.BITS && type.isBitString() && ConnectValues.isBytes(value)) {
                return Optional.of(bits(ConnectValues.bytes(value), schema));
            }
            if (logical == LogicalType.ENUM_SET && type.isArray() && value instanceof String set) {
                return Optional.of(ValueEncoder.of(null, set.isEmpty() ? List.of() : List.of(set.split(",")), type));
            }
            return Optional.empty();
        } catch (DateTimeException | ArithmeticException | NumberFormatException | ClassCastException e) {
            throw new RecordException("a " + schema.name() + " is out of range for " + type.name());
        }
    }

    /** Converts a date, time or interval to text, or returns empty if the value suits the type as it is. */
    private static Optional<String> time(LogicalType logical, Schema schema, Object value, PostgresType type) {
        boolean needsConversion;
        if (value instanceof String text) {
            // The server can read these strings itself, except for dates with a zone and years with a sign.
            needsConversion = (logical == LogicalType.DATE || (logical.isTimestamp() && TimeValues.isUnusual(text)))
                    && type.isDateOrTimestamp();
        } else if (value instanceof Number && logical == LogicalType.TIME && type.isInterval()) {
            // A TIME value from MySQL may be negative or longer than a day.
            return Optional.of(TimeEncoder.duration(schema, value));
        } else {
            needsConversion = value instanceof Number ? !type.isNumber() : !type.isJson();
        }
        return needsConversion ? Optional.of(TimeEncoder.of(schema, value)) : Optional.empty();
    }

    /**
     * Converts Debezium's bytes to a bit string. Debezium sends the lowest byte first, and omits the bytes above the
     * highest bit that is set, while the server reads the highest bit first. The length in the schema is that of the
     * source column, which may be unlimited, so the value is padded only up to a limit.
     */
    private static String bits(byte[] littleEndian, Schema schema) {
        BitSet set = BitSet.valueOf(littleEndian);
        String length = schema.parameters() == null ? null : schema.parameters().get("length");
        int columnLength = length == null ? littleEndian.length * 8 : Integer.parseInt(length);
        boolean padded = columnLength >= set.length() && columnLength <= Math.max(MAX_BITS, littleEndian.length * 8);
        int bitCount = padded ? columnLength : set.length();
        StringBuilder bits = new StringBuilder(bitCount);
        for (int bit = bitCount - 1; bit >= 0; bit--) {
            bits.append(set.get(bit) ? '1' : '0');
        }
        return bits.toString();
    }

    private static Optional<String> struct(LogicalType logical, Struct struct, PostgresType type) {
        if (logical == LogicalType.DECIMAL) {
            BigDecimal number = ConnectValues.decimal(struct).orElseThrow(NumberFormatException::new);
            return Optional.of(NumberEncoder.of(struct.schema(), number, type));
        }
        if (logical == LogicalType.CIRCLE && type.name().equals("circle")) {
            return Optional.of(
                    "<" + point(part(struct, "center", Struct.class)) + "," + number(struct, "radius") + ">");
        }
        if (logical == LogicalType.LINE && type.name().equals("line")) {
            return Optional.of("{" + number(struct, "a") + "," + number(struct, "b") + "," + number(struct, "c") + "}");
        }
        return logical == LogicalType.GEOMETRY ? geometry(struct, type) : branch(struct, type);
    }

    /** Returns the encoded value of a union's branch in use, or empty if the struct isn't a union. */
    private static Optional<String> branch(Struct struct, PostgresType type) {
        return type.isJson()
                ? Optional.empty()
                : UnionStructs.branch(struct).map(branch -> ValueEncoder.of(branch, type));
    }

    private static Optional<String> geometry(Struct struct, PostgresType type) {
        if (type.name().equals("point") && struct.schema().field("x") != null) {
            return Optional.of(point(struct));
        }
        Optional<byte[]> wkb = Optional.ofNullable(ConnectValues.bytes(ConnectValues.part(struct, "wkb")));
        if (wkb.isPresent() && type.isSpatial()) {
            Object srid = ConnectValues.part(struct, "srid");
            return Optional.of(HexFormat.of()
                    .formatHex(srid instanceof Integer known ? withReference(wkb.get(), known) : wkb.get()));
        }
        return type.isBytes() ? wkb.map(plain -> "\\x" + HexFormat.of().formatHex(plain)) : Optional.empty();
    }

    private static String point(Struct struct) {
        return "(" + number(struct, "x") + "," + number(struct, "y") + ")";
    }

    /** Returns a coordinate of a geometric struct. The server checks that the coordinate is a number. */
    private static Object number(Struct struct, String field) {
        return part(struct, field, Object.class);
    }

    private static <T> T part(Struct struct, String field, Class<T> type) {
        Object value = ConnectValues.part(struct, field);
        if (!type.isInstance(value)) {
            throw new RecordException("a geometric struct lacks its field " + field
                    + ", or has another type there than Debezium sends; correct the record, or make the column jsonb");
        }
        return type.cast(value);
    }

    /** Converts well-known binary to the extended form with this SRID; returns extended WKB unchanged. */
    private static byte[] withReference(byte[] wkb, int srid) {
        // WKB begins with one byte for the byte order and four for the kind. The SRID goes behind them.
        if (wkb.length < 5) {
            return wkb;
        }
        ByteOrder order = wkb[0] == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        int kind = ByteBuffer.wrap(wkb).order(order).getInt(1);
        if ((kind & HAS_SRID) != 0) {
            return wkb;
        }
        return ByteBuffer.allocate(wkb.length + 4)
                .order(order)
                .put(wkb[0])
                .putInt(kind | HAS_SRID)
                .putInt(srid)
                .put(wkb, 5, wkb.length - 5)
                .array();
    }
}
