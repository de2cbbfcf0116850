package io.effectivelyonce.jdbc.event;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.config.SelectorValidator;
import io.effectivelyonce.sink.event.EventTimes;
import io.effectivelyonce.sink.event.HeaderTimes;
import io.effectivelyonce.sink.selector.QuotedText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Extracts the timestamp of an event. A claim is found again only if every record with the same event ID has the same
 * timestamp. The Kafka record timestamp therefore qualifies only if IDs are derived from offsets, because a republished
 * record gets a new timestamp.
 */
public final class EventTimeExtractor {
    private static final String IN_ID = "uuidv7";

    /** Accepts the strings that {@link #parse(String, boolean)} accepts, and also null and an empty string. */
    public static final ConfigDef.Validator VALIDATOR = (key, value) -> {
        if (isInId(String.valueOf(value)) || isRecordTimestamp(String.valueOf(value))) {
            return;
        }
        SelectorValidator.CONTENT.ensureValid(key, value);
    };

    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("9999-12-31T00:00:00Z");

    /** An event time may lie this far in the future, which covers any wrong clock or time zone. */
    private static final Duration AHEAD = Duration.ofDays(7);

    private static final String FIX =
            "; repair the record, or set event.time.from to the selector of its event" + " time";

    /** Selects the time in a record. It is empty if the time is inside the event ID. */
    private final Optional<Selector> selector;

    private final boolean isDaily;
    private final Clock clock;

    private EventTimeExtractor(Optional<Selector> selector, boolean isDaily, Clock clock) {
        this.selector = selector;
        this.isDaily = isDaily;
        this.clock = clock;
    }

    /**
     * Reads the option {@code event.time.from}.
     *
     * @param isDaily whether a claim is found only in the partition of its event's day
     */
    public static EventTimeExtractor parse(String text, boolean isDaily) {
        return parse(text, isDaily, Clock.systemUTC());
    }

    static EventTimeExtractor parse(String text, boolean isDaily, Clock clock) {
        return new EventTimeExtractor(
                isInId(text) ? Optional.empty() : Optional.of(Selector.parse(text)), isDaily, clock);
    }

    /** Returns whether the option names the time inside the event ID. */
    public static boolean isInId(String text) {
        return text.equalsIgnoreCase(IN_ID);
    }

    /** Returns whether the option names the timestamp that the record has in Kafka. */
    public static boolean isRecordTimestamp(String text) {
        return text.equals(SelectorRoot.TIMESTAMP.word());
    }

    /**
     * Returns the timestamp of an event.
     *
     * @param id the event ID if it is a UUID
     * @throws RecordException if the event has no timestamp, or an implausible one
     */
    public Instant of(SinkRecord record, Optional<UUID> id) {
        Instant time = selector.isPresent() ? at(selector.get(), record) : inside(id);
        if (time.isBefore(FIRST) || time.isAfter(LAST)) {
            throw new RecordException("the event time is outside of the years 1 to 9999" + FIX);
        }
        if (time.isAfter(clock.instant().plus(AHEAD))) {
            throw new RecordException("the event time is more than " + AHEAD.toDays() + " days in the future, at "
                    + time.truncatedTo(ChronoUnit.DAYS).toString().substring(0, 10)
                    + "; an integer is read as milliseconds, and a number with decimal places as seconds" + FIX);
        }
        return time;
    }

    private static Instant inside(Optional<UUID> id) {
        if (id.isEmpty() || id.get().version() != 7) {
            throw new RecordException(
                    "the event ID isn't a UUID of version 7 and contains no timestamp, but event.time.from is " + IN_ID
                            + "; produce such IDs, or specify a field or header with the event time");
        }
        return Instant.ofEpochMilli(id.get().getMostSignificantBits() >>> 16);
    }

    private Instant at(Selector selector, SinkRecord record) {
        SelectedValue selected = UnionStructs.unwrap(selector.select(record));
        if (!selected.hasValue() && selector.root() == SelectorRoot.TIMESTAMP) {
            // Each dead letter of this record would get the time of its rejection, and with it a claim of another day.
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    "the record has no timestamp, but event.time.from is timestamp; set one in the producer, or set"
                            + " event.time.from to a field or header with the event time");
        }
        if (!selected.hasValue()) {
            throw new RecordException("the event time is missing in " + selector + selector.hint(record) + FIX);
        }
        if (isDaily && HeaderTimes.isShifted(selector, selected)) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    "the header converter has read the time at " + selector + " in the time zone "
                            + ZoneId.systemDefault() + " instead of UTC, so a worker in another zone could apply a"
                            + " duplicate event again. The fix shifts the timestamps once, so if this sink has"
                            + " already applied events, never replay or redrive those afterwards. Run all workers"
                            + " with -Duser.timezone=UTC, or"
                            + " set:\nheader.converter=org.apache.kafka.connect.storage.StringConverter");
        }
        try {
            return instant(selector, selected);
        } catch (DateTimeException | ArithmeticException e) {
            throw new RecordException(
                    selector + " is neither a timestamp with an offset, such as 2026-11-30T10:00:00Z, nor a number of"
                            + " milliseconds since 1970" + QuotedText.hint(selected.value()) + FIX);
        }
    }

    private static Instant instant(Selector selector, SelectedValue selected) {
        Object value = selected.value();
        return EventTimes.read(selected)
                .orElseThrow(() -> new RecordException(selector
                        + " is not a valid event time: expected a string, a timestamp, an integer of milliseconds, or"
                        + " seconds from 10^9 to 10^11 with decimal places"
                        + (value instanceof Float
                                ? " (a float has too few digits; for a header set header.converter=StringConverter)"
                                : "")
                        + FIX));
    }
}
