package io.effectivelyonce.endtoend.environment;

/** The problems that a mail provider can have for a while. */
public enum MailTrouble {
    ANSWERS_LOST("answers of the mail provider lost"),
    /** The client receives the status and half of the body. */
    ANSWERS_STALLED("answers of the mail provider stalled"),
    /** The error comes before the e-mail was accepted, or after it. */
    ERRORS("mail provider answers 500"),
    /** This happens to a request that is sent just when the provider closes an idle connection. */
    CONNECTIONS_CLOSED("mail provider closes connections"),
    TOO_MANY_REQUESTS("mail provider answers 429"),
    CREDENTIALS_REFUSED("mail provider refuses the credentials");

    private final String title;

    MailTrouble(String title) {
        this.title = title;
    }

    /** The description in the schedule and the log. */
    public String title() {
        return title;
    }
}
