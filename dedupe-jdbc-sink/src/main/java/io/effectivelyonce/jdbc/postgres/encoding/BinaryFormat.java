package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.jdbc.encoding.GrowableBuffer;
import io.effectivelyonce.jdbc.encoding.IsoTimestamp;
import io.effectivelyonce.sink.event.UuidParser;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts text to PostgreSQL's binary format, which the server reads faster. There is a constant for each type whose binary
 * value is exactly the one that the type's input function would read from the text. Each accepts only the usual format of its
 * type. A value in another format, or one that the server might refuse, has to be sent as text.
 */
public enum BinaryFormat {
    TEXT {
        @Override
        boolean put(String text, GrowableBuffer to) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            to.putInt(utf8.length).put(utf8);
            return true;
        }
    },

    /** The version number of the format, then the text. */
    JSONB {
        @Override
        boolean put(String text, GrowableBuffer to) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            to.putInt(1 + utf8.length).put(1).put(utf8);
            return true;
        }
    },

    BYTEA {
        @Override
        boolean put(String text, GrowableBuffer to) {
            if (!text.startsWith("\\x")) {
                return false;
            }
            byte[] bytes = HexFormat.of().parseHex(text, 2, text.length());
            to.putInt(bytes.length).put(bytes);
            return true;
        }
    },

    BOOL {
        @Override
        boolean put(String text, GrowableBuffer to) {
            boolean yes = text.equals("true");
            if (yes || text.equals("false")) {
                to.putInt(1).put(yes ? 1 : 0);
                return true;
            }
            return false;
        }
    },

    INT2 {
        @Override
        boolean put(String text, GrowableBuffer to) {
            if (!whole(text)) {
                return false;
            }
            to.putInt(Short.BYTES).putShort(Short.parseShort(text));
            return true;
        }
    },

    INT4 {
        @Override
        boolean put(String text, GrowableBuffer to) {
            if (!whole(text)) {
                return false;
            }
            to.putInt(Integer.BYTES).putInt(Integer.parseInt(text));
            return true;
        }
    },

    INT8 {
        @Override
        boolean put(String text, GrowableBuffer to) {
            if (!whole(text)) {
                return false;
            }
            to.putInt(Long.BYTES).putLong(Long.parseLong(text));
            return true;
        }
    },

    FLOAT4 {
        @Override
        boolean put(String text, GrowableBuffer to) {
            float value = number(text) ? Float.parseFloat(text) : Float.NaN;
            if (!inRange(text, value)) {
                return false;
            }
            to.putInt(Float.BYTES).putInt(Float.floatToIntBits(value));
            return true;
        }
    },

    FLOAT8 {
        @Override
        boolean put(String text, GrowableBuffer to) {
            double value = number(text) ? Double.parseDouble(text) : Double.NaN;
            if (!inRange(text, value)) {
                return false;
            }
            to.putInt(Double.BYTES).putLong(Double.doubleToLongBits(value));
            return true;
        }
    },

    /** The number of groups, the weight of the first, the sign, the number of decimal places, and groups of four digits. */
    NUMERIC {
        private static final int GROUP = 10_000;
        private static final int NEGATIVE = 0x4000;

        /** With this many digits, and up to three zeros that fill the last group, a value fits a {@code long}. */
        private static final int MOST_DIGITS = 15;

        @Override
        boolean put(String text, GrowableBuffer to) {
            if (!number(text)) {
                return false;
            }
            BigDecimal value = new BigDecimal(text);
            if (value.scale() < 0 && value.scale() > -MOST_DIGITS) {
                value = value.setScale(0);
            }
            int scale = value.scale();
            if (scale < 0 || scale > MOST_DIGITS || value.precision() > MOST_DIGITS) {
                return false;
            }
            long rest = value.unscaledValue().longValueExact();
            boolean negative = rest < 0;
            rest = Math.abs(rest);
            int fraction = (scale + 3) / 4;
            for (int i = scale; i < 4 * fraction; i++) {
                rest *= 10;
            }
            int groups = 0;
            for (long left = rest; left > 0; left /= GROUP) {
                groups++;
            }
            to.putInt(Short.BYTES * (4 + groups))
                    .putShort(groups)
                    .putShort(groups == 0 ? 0 : groups - fraction - 1)
                    .putShort(negative ? NEGATIVE : 0)
                    .putShort(scale);
            long unit = 1;
            for (int i = 1; i < groups; i++) {
                unit *= GROUP;
            }
            for (; groups > 0; groups--) {
                to.putShort((int) (rest / unit));
                rest %= unit;
                unit /= GROUP;
            }
            return true;
        }
    },

    UUID {
        @Override
        boolean put(String text, GrowableBuffer to) {
            Optional<java.util.UUID> uuid = UuidParser.parse(text);
            uuid.ifPresent(bits -> to.putInt(2 * Long.BYTES)
                    .putLong(bits.getMostSignificantBits())
                    .putLong(bits.getLeastSignificantBits()));
            return uuid.isPresent();
        }
    },

    DATE {
        @Override
        boolean put(String text, GrowableBuffer to) {
            if (text.length() != IsoTimestamp.DATE) {
                return false;
            }
            to.putInt(Integer.BYTES).putInt((int) IsoTimestamp.day(text));
            return true;
        }
    },

    /** Without a time zone. An offset in the text is ignored, as the server does. */
    TIMESTAMP {
        @Override
        boolean put(String text, GrowableBuffer to) {
            IsoTimestamp time = IsoTimestamp.parse(text);
            to.putInt(Long.BYTES).putLong(time.micros());
            return true;
        }
    },

    /** Text without an offset is left to the server, which applies the session's time zone. */
    TIMESTAMPTZ {
        @Override
        boolean put(String text, GrowableBuffer to) {
            IsoTimestamp time = IsoTimestamp.parse(text);
            if (time.offset().isEmpty()) {
                return false;
            }
            to.putInt(Long.BYTES).putLong(time.micros() - time.offset().getAsLong());
            return true;
        }
    };

    private static final int NULL = -1;

    /**
     * The binary format of a type; empty if its values have to be sent as text.
     *
     * @param type the name of a built-in type in the server's catalog
     */
    public static Optional<BinaryFormat> of(String type) {
        String name = List.of("varchar", "bpchar", "json").contains(type) ? "text" : type;
        return Stream.of(values())
                .filter(format -> format.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Appends length and bytes. Returns false or throws if the text doesn't have the usual format. */
    abstract boolean put(String text, GrowableBuffer to);

    /** Appends text, or null, as a field of a binary COPY. Returns false and appends nothing if it has to be sent as text. */
    public boolean field(String text, GrowableBuffer to) {
        if (text == null) {
            to.putInt(NULL);
            return true;
        }
        int before = to.size();
        try {
            if (put(text, to)) {
                return true;
            }
        } catch (IllegalArgumentException
                | ArithmeticException
                | DateTimeException
                | StringIndexOutOfBoundsException e) {
            // the server parses the text instead, and reports an error if it is invalid
        }
        to.cut(before);
        return false;
    }

    /** Whether the server accepts the number. Zero may be the result of an underflow, which it refuses like an overflow. */
    private static boolean inRange(String text, double value) {
        return value == 0 ? text.equals("0") || text.equals("0.0") : Double.isFinite(value);
    }

    /** Whether the text consists of digits and minus signs. */
    private static boolean whole(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!digit(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** Whether the text consists of digits, minus signs, decimal points and {@code E}. */
    private static boolean number(String text) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (!digit(character) && character != '.' && character != 'E') {
                return false;
            }
        }
        return true;
    }

    private static boolean digit(char character) {
        return (character >= '0' && character <= '9') || character == '-';
    }
}
