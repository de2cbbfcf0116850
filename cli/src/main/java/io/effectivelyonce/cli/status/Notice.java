package io.effectivelyonce.cli.status;

import java.time.Duration;

/**
 * What {@code status} says of a connector beside its state.
 *
 * @param text what was found, and what to do
 * @param urgent whether it needs attention now, and isn't only advice
 */
public record Notice(Kind kind, String text, boolean urgent) {
    /** The names of the lines, of the fields in JSON, and of the label in the metrics. */
    public enum Kind {
        RATE,
        TRANSACTION,
        LOST,
        EXPIRES,
        OFFSETS,
        REJECTED,
        UNKNOWN,
        SKIPPED,
        SHARED,
        QUEUE,
        NOT_PENDING,
        ADVICE
    }

    /** The others are advice, which {@code --verbose} shows. */
    public boolean isAlwaysShown() {
        return urgent || kind == Kind.LOST || kind == Kind.NOT_PENDING;
    }

    /** As in "3 d", "5 h" or "90 s": the largest unit of which it has two. */
    static String roughly(Duration time) {
        if (time.toDays() >= 2) {
            return time.toDays() + " d";
        }
        if (time.toHours() >= 2) {
            return time.toHours() + " h";
        }
        return time.toMinutes() >= 2 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }
}
