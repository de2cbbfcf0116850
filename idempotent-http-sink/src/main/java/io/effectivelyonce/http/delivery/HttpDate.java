package io.effectivelyonce.http.delivery;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses dates in headers, in the three formats that HTTP allows (RFC 9110, 5.6.7). The weekday is ignored, because it
 * isn't needed and may be wrong.
 */
final class HttpDate {

    private HttpDate() {}

    /**
     * Parses a date.
     *
     * @param now determines the century of two-digit years, which are at most fifty years in the future
     * @return empty if it isn't a date
     */
    static Optional<Instant> parse(String text, Instant now) {
        DateTimeFormatter formats = new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern("[dd MMM uuuu HH:mm:ss 'GMT'][MMM ppd HH:mm:ss uuuu][dd-MMM-")
                .appendValueReduced(
                        ChronoField.YEAR, 2, 2, now.atOffset(ZoneOffset.UTC).getYear() - 49)
                .appendPattern(" HH:mm:ss 'GMT']")
                .toFormatter(Locale.US)
                .withResolverStyle(ResolverStyle.STRICT);
        // 60 is a leap second
        String date = text.trim().replaceFirst("^[A-Za-z]+,? ", "").replace(":60 ", ":59 ");
        try {
            return Optional.of(LocalDateTime.parse(date, formats).toInstant(ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
