package io.effectivelyonce.core.metrics;

/** The reason why records are waiting, classified independently of the type of server. */
public enum WaitCause {
    UNAVAILABLE,
    /** The server responds with an internal error. */
    SERVER_ERROR,
    CREDENTIALS,
    LOCK,
    THROTTLED,
    /** The server works, but one record fails or has to wait for another record. */
    RECORD,
    /** A mail server rejects the sender, or refuses to relay email to a recipient. */
    RELAY,
    /** A table or an index accepts no writes. */
    TARGET,
    /** The HTTP sink asks the endpoint whether it has carried out a request. */
    RECONCILE,
    OTHER;

    /**
     * Returns the cause for the status of an HTTP response. A string that is not a status means that there was no
     * response.
     */
    public static WaitCause ofHttp(String status) {
        return switch (status) {
            case "401", "403", "407" -> CREDENTIALS;
            case "429" -> THROTTLED;
            case "408" -> UNAVAILABLE;
            default ->
                switch (status.charAt(0)) {
                    case '2', '3' -> OTHER;
                    case '4' -> RECORD;
                    case '5' -> SERVER_ERROR;
                    default -> UNAVAILABLE;
                };
        };
    }
}
