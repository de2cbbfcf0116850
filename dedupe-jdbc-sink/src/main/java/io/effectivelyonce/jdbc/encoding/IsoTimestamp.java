package io.effectivelyonce.jdbc.encoding;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Parses UTC timestamps in their usual format, such as {@code 2026-11-30T21:00:00.123Z}, much faster than the JDK's
 * general parser does. The seconds may have up to six decimals.
 */
public final class IsoTimestamp {
    /** A date has this many characters. */
    public static final int DATE = 10;

    /** A date and time without a fraction and without the Z has this many characters. */
    private static final int SECONDS = 19;

    private static final int MOST_DECIMALS = 6;
    private static final int NANOS_DIGITS = 9;

    private IsoTimestamp() {}

    /**
     * Returns the instant that the text represents, or empty if the text has another format and needs a general parser.
     */
    public static Optional<Instant> moment(String text) {
        if (text.length() <= SECONDS || !text.endsWith("Z")) {
            return Optional.empty();
        }
        try {
            require(text.charAt(4) == '-' && text.charAt(7) == '-' && text.charAt(DATE) == 'T');
            require(text.charAt(13) == ':' && text.charAt(16) == ':');
            int year = number(text, 0, 4);
            require(year > 0);
            LocalDateTime time = LocalDateTime.of(
                    year,
                    number(text, 5, 7),
                    number(text, 8, DATE),
                    number(text, 11, 13),
                    number(text, 14, 16),
                    number(text, 17, SECONDS),
                    nanos(text));
            return Optional.of(time.toInstant(ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static int nanos(String text) {
        int end = text.length() - 1;
        if (end == SECONDS) {
            return 0;
        }
        int decimals = end - SECONDS - 1;
        require(text.charAt(SECONDS) == '.' && decimals >= 1 && decimals <= MOST_DECIMALS);
        int nanos = number(text, SECONDS + 1, end);
        for (int digits = decimals; digits < NANOS_DIGITS; digits++) {
            nanos *= 10;
        }
        return nanos;
    }

    private static int number(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            require(digit >= 0 && digit <= 9);
            number = 10 * number + digit;
        }
        return number;
    }

    private static void require(boolean usualFormat) {
        if (!usualFormat) {
            throw new DateTimeException("unusual format");
        }
    }
}
