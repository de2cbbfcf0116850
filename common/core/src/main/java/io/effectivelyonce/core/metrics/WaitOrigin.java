package io.effectivelyonce.core.metrics;

/**
 * Which of a task's servers has caused a wait, and how it has responded.
 *
 * @param code the HTTP status, SMTP reply code, SQLSTATE or MySQL error number. Any other text is replaced by an empty
 *     one, so that nothing of a record or a secret can be stored.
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
