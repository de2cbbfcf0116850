package io.effectivelyonce.cli.verify;

import java.util.List;

/** The columns of what {@code verify} prints. */
enum Outcome {
    APPLIED,
    DUPLICATE,
    SUPERSEDED,
    FILTERED,
    REJECTED,
    DISMISSED,
    EQUAL,
    /** A row that changed whenever it was looked at. */
    CHANGING,
    WAITING,
    MISSING,
    EXTRA,
    DIFFERENT,
    CANNOT_KNOW;

    static final List<Outcome> OF_RECORDS =
            List.of(APPLIED, DUPLICATE, SUPERSEDED, FILTERED, REJECTED, DISMISSED, WAITING, MISSING, CANNOT_KNOW);
    static final List<Outcome> OF_ROWS = List.of(EQUAL, CHANGING, MISSING, EXTRA, DIFFERENT, CANNOT_KNOW);

    boolean isAccountedFor() {
        return this != MISSING && this != EXTRA && this != DIFFERENT && this != CANNOT_KNOW;
    }
}
