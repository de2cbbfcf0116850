package io.effectivelyonce.jdbc.encoding;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A timestamp in the usual format: {@code 2026-11-30T21:00:00.123Z}, with up to six decimals of a second and an optional offset.
 *
 * @param micros the local date and time, in microseconds since PostgreSQL's epoch, 2000-01-01
 * @param offset the offset from UTC in microseconds; empty if the text has none
 */
public record IsoTimestamp(long micros, OptionalLong offset) {
    /** The length of a date. */
    public static final int DATE = 10;

    /** The length of a date and time without fraction and offset. */
    private static final int SECONDS = 19;

    /** The length with six decimals of a second and Z. */
    private static final int LONGEST = SECONDS + 8;

    private static final Instant SERVERS_EPOCH = Instant.parse("2000-01-01T00:00:00Z");
    private static final long EPOCH = LocalDate.of(2000, 1, 1).toEpochDay();
    private static final long SECOND = 1_000_000;

    /** The instant that a text ending in Z represents; empty if the text has another format. */
    public static Optional<Instant> moment(String text) {
        if (text.length() <= SECONDS || text.length() > LONGEST || text.charAt(DATE) != 'T' || !text.endsWith("Z")) {
            return Optional.empty();
        }
        try {
            return Optional.of(SERVERS_EPOCH.plus(parse(text).micros(), ChronoUnit.MICROS));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a timestamp.
     *
     * @throws DateTimeException or {@link StringIndexOutOfBoundsException} if the text has another format
     */
    public static IsoTimestamp parse(String text) {
        require(text.charAt(DATE) == 'T' || text.charAt(DATE) == ' ');
        require(text.charAt(13) == ':' && text.charAt(16) == ':');
        long seconds =
                3600L * number(text, 11, 13, 23) + 60L * number(text, 14, 16, 59) + number(text, 17, SECONDS, 59);
        long micros = (day(text) * 86_400 + seconds) * SECOND;
        int at = SECONDS;
        if (at < text.length() && text.charAt(at) == '.') {
            at++;
            long unit = SECOND;
            while (at < text.length() && Character.isDigit(text.charAt(at))) {
                unit /= 10;
                micros += unit * number(text, at, at + 1, 9);
                at++;
            }
            require(unit > 0 && unit < SECOND);
        }
        return new IsoTimestamp(micros, offset(text, at));
    }

    /** The date at the beginning of the text, in days since PostgreSQL's epoch. */
    public static long day(String text) {
        require(text.charAt(4) == '-' && text.charAt(7) == '-');
        int year = number(text, 0, 4, 9999);
        require(year > 0);
        return LocalDate.of(year, number(text, 5, 7, 12), number(text, 8, DATE, 31))
                        .toEpochDay()
                - EPOCH;
    }

    private static OptionalLong offset(String text, int at) {
        if (at == text.length()) {
            return OptionalLong.empty();
        }
        char sign = text.charAt(at);
        if (sign == 'Z') {
            require(text.length() == at + 1);
            return OptionalLong.of(0);
        }
        require((sign == '+' || sign == '-') && text.length() == at + 6 && text.charAt(at + 3) == ':');
        long minutes = 60L * number(text, at + 1, at + 3, 14) + number(text, at + 4, at + 6, 59);
        return OptionalLong.of((sign == '+' ? 60 : -60) * minutes * SECOND);
    }

    private static int number(String text, int from, int to, int max) {
        int number = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            require(digit >= 0 && digit <= 9);
            number = 10 * number + digit;
        }
        require(number <= max);
        return number;
    }

    private static void require(boolean usualFormat) {
        if (!usualFormat) {
            throw new DateTimeException("unusual format");
        }
    }
}
