package io.effectivelyonce.delivery.table;

import java.util.Locale;

/** The status of a request in the delivery table. */
public enum RequestStatus {
    /** A task may be sending it until the lease ends; after that, its outcome is unknown. */
    SENDING,
    /** The endpoint has processed it. */
    SENT,
    /** It wasn't processed, and waits to be sent. */
    NOT_DONE,
    /** It is unknown whether it was processed. */
    UNKNOWN,
    /** The record is invalid, and the request wasn't processed. */
    REJECTED;

    static RequestStatus of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** The value in the table. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
