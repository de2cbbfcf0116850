package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.jdbc.encoding.TimeEncoder;
import io.effectivelyonce.sink.RecordException;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Encodes strings for PostgreSQL's dates and times. The server guesses the order of day and month, reads GMT+0100 as
 * 100 hours west, and silently drops a zone or a time of day that the type can't store.
 *
 * <p>Only the usual form, as in {@code 2026-03-04T10:00:00+01:00}, is ever converted. Any other spelling is sent
 * unchanged or rejected, because lookups of stored rows may depend on how the server interprets it.
 */
final class TimeTextEncoder {
    private static final String FIRST_DAY = "1970-01-01T";
    private static final int DIGITS_OF_YEAR = 4;

    /** Reads the other spellings that have one meaning, such as RFC 1123 and the basic format of ISO 8601. */
    private static final DateTimeFormatter OTHER_SPELLINGS = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("[EEE MMM d HH:mm:ss [XX ][VV ]uuuu]")
            .appendPattern("[EEEE[,] ][EEE[,] ]")
            .appendPattern("[uuuuMMdd][uuuu-M-d][uuuu/M/d][uuuu.M.d][uuuu-DDD]")
            .appendPattern("[d MMMM uuuu][d MMM uuuu][d-MMM-uuuu][MMMM d[,] uuuu][MMM d[,] uuuu]")
            .appendPattern("[,][ ]['T']")
            .appendPattern("[h:mm[:ss[.SSS]][ ]a][H:mm[:ss]][HHmm[ss]]")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern("[ ][XXX][XX][X][VV]")
            .toFormatter(Locale.US)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final Pattern AFTER_MIDNIGHT = Pattern.compile("\\d+-\\d+-\\d+[Tt ][0:. ]*[1-9]");
    private static final String USUAL_FORM = "(\\d{4,}-\\d\\d-\\d\\d[Tt]?|\\d\\d:)[\\d:. ]*";
    private static final Pattern USUAL_WITH_OFFSET = Pattern.compile(USUAL_FORM + "[+-]");
    private static final Pattern USUAL_LOCAL = Pattern.compile(USUAL_FORM + "(?i:BC|AD)?");
    private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?infinity");

    /** The server would read the last four of so many digits as month and day, and the others as the year. */
    private static final Pattern LONG_NUMBER = Pattern.compile("\\d{9,}");

    /** Matches what stands between the times of an array or a range. An array may begin with bounds such as [0:1]=. */
    private static final Pattern BETWEEN_TIMES = Pattern.compile("(?i)^[\\[\\]\\d:-]+=|[\\[\\](){},\"\\\\]|null|empty");

    private TimeTextEncoder() {}

    /**
     * Returns the text to bind.
     *
     * @throws RecordException if the server could store another date or time than the text means
     */
    static String of(String text, PostgresType type) {
        int dateEnd = endOfIsoDate(text);
        if (dateEnd == 0 && !(isTimeOfDay(type) && text.startsWith(":", 2))) {
            return requireOtherSpelling(text, type);
        }
        if (dateEnd >= text.length()) {
            return text;
        }
        if (type.isDate() && AFTER_MIDNIGHT.matcher(text).lookingAt()) {
            throw timeOfDayInDate();
        }
        int clockStart = dateEnd == 0 ? 0 : dateEnd + 1;
        int zoneStart = clockStart;
        while (zoneStart < text.length() && isClockCharacter(text.charAt(zoneStart))) {
            zoneStart++;
        }
        if (zoneStart == text.length()) {
            return text;
        }
        char sign = text.charAt(zoneStart);
        boolean hasOffset = sign == '+' || sign == '-';
        if ((hasOffset && !ignoresZone(type)) || needsNoConversion(text, zoneStart)) {
            return text;
        }
        if (!hasOffset) {
            return requireOtherSpelling(text, type);
        }
        String day = dateEnd == 0 ? FIRST_DAY : text.substring(0, dateEnd) + 'T';
        return inUtc(day + text.substring(clockStart, zoneStart).strip(), text.substring(zoneStart), type);
    }

    /**
     * Returns the text of an array or a range unchanged.
     *
     * @throws RecordException if one of its times is invalid, or would have to be converted
     */
    static String ofLiteral(String literal, PostgresType element) {
        for (String part : BETWEEN_TIMES.split(literal, -1)) {
            String time = part.strip();
            if (!time.isEmpty() && !of(time, element).equals(time)) {
                throw ignoredZone(element);
            }
        }
        return literal;
    }

    /**
     * Returns whether a valid string, which may be an array or a range, has a timestamp without an offset or a zone.
     */
    static boolean lacksZone(String text) {
        String bare = text.strip();
        boolean isLiteral = bare.startsWith("{") || bare.startsWith("[") || bare.startsWith("(");
        return isLiteral
                ? BETWEEN_TIMES.splitAsStream(bare).map(String::strip).anyMatch(TimeTextEncoder::isLocal)
                : isLocal(bare);
    }

    private static boolean isLocal(String time) {
        if (time.isEmpty()
                || time.endsWith("Z")
                || USUAL_WITH_OFFSET.matcher(time).lookingAt()) {
            return false;
        }
        try {
            return OTHER_SPELLINGS.parse(time.replaceAll(" +", " ")).query(TemporalQueries.zone()) == null;
        } catch (DateTimeException e) {
            // What remains is a word such as infinity, or a usual form that only the server reads, as with an era.
            return USUAL_LOCAL.matcher(time).matches();
        }
    }

    /** Returns the length of a leading date such as 2026-03-04, whose year may be longer, or 0 if there is none. */
    private static int endOfIsoDate(String text) {
        int digits = 0;
        while (digits < text.length() && Character.isDigit(text.charAt(digits))) {
            digits++;
        }
        boolean isDate = digits >= DIGITS_OF_YEAR
                && text.startsWith("-", digits)
                && text.startsWith("-", digits + "-03".length());
        return isDate ? digits + "-03-04".length() : 0;
    }

    private static boolean isClockCharacter(char character) {
        return (character >= '0' && character <= '9') || character == ':' || character == '.' || character == ' ';
    }

    /** Returns whether the rest of the text means UTC or is an era. Z is tested first, because it is most common. */
    private static boolean needsNoConversion(String text, int from) {
        if (from == text.length() - 1 && text.charAt(from) == 'Z') {
            return true;
        }
        return switch (text.substring(from).toUpperCase(Locale.ROOT)) {
            case "Z", "UTC", "GMT", "+00", "+00:00", "+0000", "BC", "AD", "+00 BC", "Z BC" -> true;
            default -> false;
        };
    }

    /** Converts a timestamp to UTC for a type without time zone. Logical types are stored in UTC there too. */
    private static String inUtc(String localTime, String offsetText, PostgresType type) {
        try {
            LocalDateTime local = LocalDateTime.parse(localTime);
            ZoneOffset offset = ZoneOffset.of(offsetText);
            return isTimeOfDay(type)
                    ? local.minusSeconds(offset.getTotalSeconds()).toLocalTime().toString()
                    : TimeEncoder.moment(local.toInstant(offset));
        } catch (DateTimeException e) {
            throw uncertainSpelling(type);
        }
    }

    private static String requireOtherSpelling(String text, PostgresType type) {
        String bare = text.strip().replaceAll(" +", " ");
        if (LONG_NUMBER.matcher(bare).matches()) {
            throw NumberEncoder.withoutUnit(type);
        }
        if (INFINITY.matcher(bare).matches()) {
            return text;
        }
        TemporalAccessor parsed;
        try {
            parsed = OTHER_SPELLINGS.parse(bare);
        } catch (DateTimeException e) {
            throw uncertainSpelling(type);
        }
        if (!parsed.isSupported(isTimeOfDay(type) ? ChronoField.NANO_OF_DAY : ChronoField.EPOCH_DAY)) {
            throw uncertainSpelling(type);
        }
        LocalTime clock = parsed.query(TemporalQueries.localTime());
        if (type.isDate() && clock != null && !clock.equals(LocalTime.MIDNIGHT)) {
            throw timeOfDayInDate();
        }
        ZoneId zone = parsed.query(TemporalQueries.zone());
        if (zone == null || zone.normalized().equals(ZoneOffset.UTC)) {
            return text;
        }
        // Java and the server agree on offsets and on regions such as Europe/Berlin, but not on GMT+01:00.
        if (!(zone instanceof ZoneOffset) && !zone.getId().contains("/")) {
            throw uncertainSpelling(type);
        }
        if (ignoresZone(type)) {
            throw ignoredZone(type);
        }
        return text;
    }

    private static boolean isTimeOfDay(PostgresType type) {
        return type.name().equals("time") || type.name().equals("timetz");
    }

    private static boolean ignoresZone(PostgresType type) {
        return type.name().equals("timestamp") || type.name().equals("time");
    }

    private static RecordException uncertainSpelling(PostgresType type) {
        return new RecordException("the database expects " + type.name() + ", but the string is not in an unambiguous"
                + " format; send ISO 8601, as in 2026-03-04 or 2026-03-04T10:00:00+01:00, or read it with Kafka's"
                + " transform TimestampConverter (field=NAME, target.type=Timestamp, and its format). A statement"
                + " can also state the format, as in to_date(:name, 'DD/MM/YYYY')");
    }

    private static RecordException ignoredZone(PostgresType type) {
        return new RecordException("the database expects " + type.name() + ", and would ignore the string's time"
                + " zone; send each timestamp in UTC, or as a value of its own such as 2026-03-04T10:00:00+02:00,"
                + " or use a type with time zone");
    }

    private static RecordException timeOfDayInDate() {
        return new RecordException("the database expects date, but the value has a time of day, so its day depends on"
                + " a time zone; send only the date, or make the column timestamptz. A statement can also write"
                + " :name::timestamptz, to compare the whole time or to get its day in db.timezone");
    }
}
