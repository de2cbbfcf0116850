package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Date;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads event timestamps for {@code event.time.from}. Templates build on this class. */
public final class EventTimes {
    private static final Pattern MILLIS = Pattern.compile("-?\\d{1,18}");

    private EventTimes() {}

    /**
     * Reads a timestamp, a string with an offset, an integer of milliseconds, or seconds with decimal places. The
     * result is empty for a value of another type.
     *
     * @throws DateTimeException if the text is no time
     * @throws ArithmeticException if the number is too large
     */
    public static Optional<Instant> read(SelectedValue selected) {
        Object value = selected.value();
        boolean date = value instanceof Date && LogicalType.of(selected.schema()) != LogicalType.TIME;
        if (date || value instanceof Long || value instanceof Integer) {
            return Optional.of(TimeValues.instant(selected.schema(), value));
        }
        Optional<Instant> seconds = TimeValues.epochSeconds(value);
        if (seconds.isEmpty() && value instanceof String text) {
            return Optional.of(
                    MILLIS.matcher(text).matches()
                            ? Instant.ofEpochMilli(Long.parseLong(text))
                            : OffsetDateTime.parse(text).toInstant());
        }
        return seconds;
    }
}
