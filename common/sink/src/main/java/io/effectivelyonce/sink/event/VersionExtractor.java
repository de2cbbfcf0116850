package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.selector.QuotedText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.selector.ShadowedFieldCheck;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.util.Date;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Extracts the version of a record: a whole number from 0 to 2^63-2. Search servers also accept 2^63-1, but then no
 * later version could replace the document. They silently truncate 1.5 to 1, and reject a whole request because of one
 * negative version.
 */
public final class VersionExtractor {
    private static final BigInteger TOO_HIGH = BigInteger.valueOf(Long.MAX_VALUE);

    /** Numbers of this length always fit into a long. */
    private static final int DIGITS_OF_A_LONG = 18;

    /** A number with more digits than this is rejected without being parsed. No valid version is as long. */
    private static final int MAX_DIGITS = 40;

    /** From this magnitude on, adjacent whole numbers can have the same double value. */
    private static final double INEXACT_DOUBLE = 0x1p53;

    private static final float INEXACT_FLOAT = 0x1p24f;

    private final Selector from;
    private final Reaction reaction;
    private final ShadowedFieldCheck shadowed;

    /**
     * @param acceptsShadowedFields whether the record's timestamp is meant even if its value has a field of that name
     */
    public VersionExtractor(Selector from, Reaction reaction, boolean acceptsShadowedFields) {
        this.from = from;
        this.reaction = reaction;
        this.shadowed = new ShadowedFieldCheck("%s", "", acceptsShadowedFields);
    }

    public long of(SinkRecord record) {
        SelectedValue found = UnionStructs.unwrap(from.select(record));
        if (from.root() == SelectorRoot.TIMESTAMP && shadowed.hidesField(from.toString(), found, record)) {
            throw new RecordException(
                    Reaction.FAIL,
                    "version.from=timestamp selects the Kafka record's timestamp, but the"
                            + " record's value has a different timestamp field. For that field, set version.from=value.timestamp, which"
                            + " changes the versions. To keep the record's timestamp, "
                            + Risk.SHADOWED_FIELDS.howToAccept());
        }
        if (!found.hasValue()) {
            throw invalid("is missing or null" + from.hint(record));
        }
        if (found.value() instanceof String text && text.length() <= DIGITS_OF_A_LONG && isWhole(text)) {
            return nonNegative(Long.parseLong(text)); // This is the usual case, because a header is text.
        }
        if (found.value() instanceof Long number && number < Long.MAX_VALUE) {
            return nonNegative(number);
        }
        refuseTimeInWorkersZone(found);
        BigInteger version = isTime(found) ? micros(found) : whole(found.value());
        if (version.signum() < 0) {
            throw invalid("is negative");
        }
        if (version.compareTo(TOO_HIGH) >= 0) {
            throw invalid("is higher than 9223372036854775806");
        }
        return version.longValueExact();
    }

    private static boolean isTime(SelectedValue found) {
        return found.value() instanceof String text
                ? text.contains(":")
                : found.value() instanceof Struct
                        && LogicalType.of(found.schema()).isTimestamp();
    }

    /** Converts a time to microseconds since 1970. */
    private BigInteger micros(SelectedValue time) {
        try {
            Instant at = TimeValues.instant(time.schema(), time.value());
            refuseMixedUnits(time);
            return BigInteger.valueOf(at.getEpochSecond())
                    .multiply(BigInteger.valueOf(1_000_000))
                    .add(BigInteger.valueOf(at.get(ChronoField.MICRO_OF_SECOND)));
        } catch (DateTimeException e) {
            throw invalid("is not a whole number, nor a timestamp with an offset such as 2026-11-30T10:00:00Z"
                    + QuotedText.hint(time.value()));
        }
    }

    /**
     * Connect's default header converter turns a time with three decimals into a timestamp, which counts in
     * milliseconds, and leaves other times as text. Its text has a required schema, and StringConverter's an optional.
     */
    private void refuseMixedUnits(SelectedValue time) {
        if (from.root() == SelectorRoot.HEADER && Schema.STRING_SCHEMA.equals(time.schema())) {
            throw new RecordException(
                    reaction,
                    "the version at " + from
                            + " is a timestamp, and this header converter reads some timestamps as milliseconds and"
                            + " others as strings. Set"
                            + " header.converter=org.apache.kafka.connect.storage.StringConverter on the connector");
        }
    }

    /** With daylight saving time, or on a worker in another zone, a later change would get a lower version. */
    private void refuseTimeInWorkersZone(SelectedValue version) {
        if (HeaderTimes.isShifted(from, version)) {
            throw new RecordException(
                    Reaction.FAIL,
                    "the header converter has read the version at " + from + " in the time zone "
                            + ZoneId.systemDefault()
                            + " instead of UTC, so a later change can seem older. Use StringConverter, whose"
                            + " versions are in microseconds and so replace all stored ones. Even an older event then replaces a"
                            + " row or document once, so don't redrive earlier dead letters or replay only a part of the topic:\n"
                            + "header.converter=org.apache.kafka.connect.storage.StringConverter");
        }
    }

    private long nonNegative(long version) {
        if (version < 0) {
            throw invalid("is negative");
        }
        return version;
    }

    private BigInteger whole(Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return BigInteger.valueOf(((Number) value).longValue());
        }
        if (value instanceof String text) {
            if (!isWhole(text)) {
                throw invalid("is a string but not a whole number" + QuotedText.hint(text));
            }
            return new BigInteger(text);
        }
        if (value instanceof BigInteger whole) {
            return whole;
        }
        if (value instanceof BigDecimal decimal) {
            return whole(decimal);
        }
        if (value instanceof Double number) {
            return whole(number, INEXACT_DOUBLE);
        }
        if (value instanceof Float number) {
            return whole(number, INEXACT_FLOAT);
        }
        if (value instanceof Date date) {
            return BigInteger.valueOf(date.toInstant().toEpochMilli());
        }
        throw invalid("is of type " + value.getClass().getSimpleName() + ", not a number");
    }

    private static boolean isWhole(String text) {
        int first = text.startsWith("-") ? 1 : 0;
        for (int i = first; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return text.length() > first && text.length() <= first + MAX_DIGITS;
    }

    private BigInteger whole(BigDecimal decimal) {
        if (decimal.precision() - (long) decimal.scale() > MAX_DIGITS) {
            // This is checked before the number is expanded, because 1E+999999999 has a billion digits.
            throw invalid("is out of range");
        }
        if (decimal.signum() != 0 && Decimals.wholeDigits(decimal) <= 0) {
            // The conversion would divide 1E-9999999 by a number with ten million digits.
            throw invalid("has a fraction");
        }
        try {
            return decimal.toBigIntegerExact();
        } catch (ArithmeticException e) {
            throw invalid("has a fraction");
        }
    }

    private BigInteger whole(double number, double inexact) {
        if (Double.isNaN(number) || Math.abs(number) >= inexact) {
            throw invalid("is a floating-point number too large to be exact");
        }
        return whole(BigDecimal.valueOf(number));
    }

    private RecordException invalid(String problem) {
        return new RecordException(
                reaction,
                "the version at " + from + " " + problem
                        + "; a version is a whole number from 0 to 9223372036854775806, even in a tombstone. Point"
                        + " version.from to it, or have the producer send it");
    }
}
