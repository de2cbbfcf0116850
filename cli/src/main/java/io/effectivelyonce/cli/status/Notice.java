package io.effectivelyonce.cli.status;

import java.time.Duration;
import java.util.Set;

/**
 * A line that {@code status} prints below a connector's state, such as the number of open dead letters.
 *
 * @param text the finding and its fix
 * @param urgent true if the finding makes {@code status} exit with 1, and false if it is only advice
 * @param isAlwaysShown false for advice, which the text output includes only with {@code --verbose}
 */
public record Notice(Kind kind, String text, boolean urgent, boolean isAlwaysShown) {
    private static final Set<Kind> ALWAYS_SHOWN = Set.of(Kind.LOST, Kind.NOT_PENDING, Kind.NOT_CHECKED, Kind.WARNING);

    /**
     * The subjects of notices, in the order in which they are printed. Each is the name of a line, a JSON member and a
     * metric's label.
     */
    public enum Kind {
        RATE,
        STALLED,
        TRANSACTION,
        LOST,
        EXPIRES,
        OFFSETS,
        REJECTED,
        HELD,
        QUARANTINED,
        SKIPPED,
        UNKNOWN,
        SHARED,
        COLLISION,
        QUEUE,
        UNSAFE,
        NOT_PENDING,
        NOT_CHECKED,
        WARNING
    }

    Notice(Kind kind, String text, boolean urgent) {
        this(kind, text, urgent, urgent || ALWAYS_SHOWN.contains(kind));
    }

    Notice join(Notice other) {
        return new Notice(kind, text + ". " + other.text, urgent || other.urgent, isAlwaysShown || other.isAlwaysShown);
    }

    /** Formats a duration in the largest unit that fits into it twice, as in "3 d", "5 h" or "90 s". */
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
