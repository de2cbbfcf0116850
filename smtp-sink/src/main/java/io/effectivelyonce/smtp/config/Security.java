package io.effectivelyonce.smtp.config;

/** How the connection to the SMTP server is encrypted. */
public enum Security {
    /** The connection begins in clear text, and must change to TLS before anything else is sent. */
    STARTTLS,
    /** The connection uses TLS from its start. */
    TLS,
    NONE
}
