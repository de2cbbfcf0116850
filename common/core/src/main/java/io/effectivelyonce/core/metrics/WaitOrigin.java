package io.effectivelyonce.core.metrics;

/**
 * Identifies the server that a task is waiting for, and that server's response.
 *
 * @param code the HTTP status, SMTP reply code, SQLSTATE or MySQL error number. Any other value is replaced by an empty
 *     string, so that no record data or secret can be stored.
 */
public record WaitOrigin(Server server, String code) {
    /** These names are stored in the metadata of committed offsets. */
    public enum Server {
        /** The HTTP service, the mail server or the search cluster. */
        SERVICE,
        /** The JDBC sink's database, or that of the delivery table. */
        DATABASE,
        /** The OAuth token endpoint, or the provider of a secret. */
        CREDENTIAL_SOURCE
    }

    public WaitOrigin {
        code = code.matches("[0-9A-Z]{3,5}") ? code : "";
    }
}
