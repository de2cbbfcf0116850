package io.effectivelyonce.localstack.mail;

/** What a {@link Mailpit} requires of its clients. By default it requires neither TLS nor a login. */
public final class MailpitSettings {
    /** How the SMTP connections are encrypted. */
    enum Security {
        NONE,
        STARTTLS,
        TLS
    }

    private Security security = Security.NONE;
    private boolean login;
    private String allowedRecipients = "";

    MailpitSettings() {}

    /** Accepts mails only after STARTTLS. */
    public MailpitSettings startTls() {
        security = Security.STARTTLS;
        return this;
    }

    /** Expects TLS from the first byte of a connection. */
    public MailpitSettings tls() {
        security = Security.TLS;
        return this;
    }

    /** Accepts mails only after a login as {@link Mailpit#USER} with {@link Mailpit#PASSWORD}. */
    public MailpitSettings login() {
        login = true;
        return this;
    }

    /** Answers {@code 550 5.1.0} to each recipient in whose address this regular expression finds no match. */
    public MailpitSettings allowedRecipients(String regularExpression) {
        allowedRecipients = regularExpression;
        return this;
    }

    Security security() {
        return security;
    }

    boolean requiresLogin() {
        return login;
    }

    String allowedRecipients() {
        return allowedRecipients;
    }
}
