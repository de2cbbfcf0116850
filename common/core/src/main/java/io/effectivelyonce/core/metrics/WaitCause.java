package io.effectivelyonce.core.metrics;

/** Why records wait, in terms that are the same for every server. */
public enum WaitCause {
    UNAVAILABLE,
    /** The server answers, with an error of its own. */
    SERVER_ERROR,
    CREDENTIALS,
    LOCK,
    THROTTLED,
    /** One record fails or needs another one, while the server works. */
    RECORD,
    /** A table or an index takes no writes. */
    TARGET,
    OTHER;

    /** The cause for the status of an HTTP response. Any other text stands for no response. */
    public static WaitCause ofHttp(String status) {
        return switch (status) {
            case "401", "403", "407" -> CREDENTIALS;
            case "429" -> THROTTLED;
            case "408" -> UNAVAILABLE;
            default -> status.startsWith("4") ? RECORD : status.startsWith("5") ? SERVER_ERROR : UNAVAILABLE;
        };
    }
}
