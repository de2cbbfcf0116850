package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects dates that end with the year, such as 04/03/2026. They can be ambiguous, because the server reads the first
 * number as the month unless its DateStyle says otherwise.
 */
final class YearLastDates {
    /** The groups are the first number, the separator, the second number and the year. */
    private static final Pattern YEAR_LAST =
            Pattern.compile(" *(\\d\\d?)([./-]) ?(\\d\\d?)\\2 ?(\\d{4}|\\d\\d)(?!\\d)");

    private static final int MONTHS = 12;

    private YearLastDates() {}

    /**
     * Returns the text with a dotted date such as 15.07.2025 rewritten in ISO 8601.
     *
     * @throws RecordException if a dotted date can be read in two ways, because its authors usually mean the day first
     *     and the server would not
     */
    static String withoutDots(String text) {
        Matcher date = find(text);
        if (date == null || !date.group(2).equals(".")) {
            return text;
        }
        if (isAmbiguous(date)) {
            throw new RecordException(
                    "a date such as 04.03.2026 can be read in two ways; send it as 2026-03-04, or read it with"
                            + " Kafka's transform TimestampConverter (field=NAME, target.type=Date, format=dd.MM.yyyy). A"
                            + " statement can also state its order, as in to_date(:name, 'DD.MM.YYYY')");
        }
        int first = Integer.parseInt(date.group(1));
        int second = Integer.parseInt(date.group(3));
        return String.format(
                Locale.ROOT,
                "%s-%02d-%02d%s",
                date.group(4),
                Math.min(first, second),
                Math.max(first, second),
                text.substring(date.end()));
    }

    /**
     * Returns whether the value has a date with slashes or hyphens that can be read in two ways. Such a date is not
     * refused, because it is often meant month first.
     */
    static boolean dependsOnDateStyle(Object value, PostgresType type) {
        if (value instanceof String text) {
            Matcher date = mayEndWithYear(text) && type.isDateOrTimestamp() ? find(text) : null;
            return date != null && !date.group(2).equals(".") && isAmbiguous(date);
        }
        return !(value instanceof Number)
                && type.isArray()
                && value instanceof List<?> list
                && type.element().isDateOrTimestamp()
                && list.stream().anyMatch(element -> dependsOnDateStyle(element, type.element()));
    }

    /** Returns the match, or null if the text doesn't begin with a date that ends with the year. */
    private static Matcher find(String text) {
        if (!mayEndWithYear(text)) {
            return null;
        }
        Matcher date = YEAR_LAST.matcher(text);
        return date.lookingAt() ? date : null;
    }

    /**
     * Rules out ISO 8601 and most other text quickly, because running the regular expression on every string would be
     * slow.
     */
    private static boolean mayEndWithYear(String text) {
        return text.length() > 5
                && text.charAt(0) <= '9'
                && (text.charAt(0) == ' ' || text.charAt(1) < '0' || text.charAt(2) < '0');
    }

    /**
     * Returns whether day and month could be swapped. With a two-digit year, the first number could also be the year.
     */
    private static boolean isAmbiguous(Matcher date) {
        int first = Integer.parseInt(date.group(1));
        int second = Integer.parseInt(date.group(3));
        return date.group(4).length() == 2 || (first != second && Math.max(first, second) <= MONTHS);
    }
}
