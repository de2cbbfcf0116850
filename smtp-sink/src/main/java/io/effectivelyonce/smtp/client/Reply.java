package io.effectivelyonce.smtp.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server's reply to one step of sending an email.
 *
 * @param code 0 if no reply came, or none that could be read
 * @param text the whole reply in one line, which may quote addresses
 */
record Reply(Step step, int code, String text) {
    private static final Pattern STATUS = Pattern.compile("^\\d{3}[ -]#?([245]\\.\\d{1,3}\\.\\d{1,3})\\b");
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cc}+");

    private static final Pattern ADDRESS = Pattern.compile("<[^<>]*+>:?|\"[^\"]*+\"@\\S*+|(?<!\\S)[^\\s@]*+@\\S*+");
    private static final int MAX_QUOTED_LENGTH = 300;

    /** The steps of sending an email, each with its words in messages. */
    enum Step {
        SENDER("the sender"),
        RECIPIENT("a recipient"),
        UPLOAD("the email's upload"),
        FINAL_DOT("the complete email");

        final String subject;

        Step(String subject) {
            this.subject = subject;
        }
    }

    static Reply of(Step step, int code, String text) {
        return code >= 200 && code < 600
                ? new Reply(
                        step,
                        code,
                        CONTROL_CHARACTERS.matcher(text).replaceAll(" ").strip())
                : none(step);
    }

    static Reply none(Step step) {
        return new Reply(step, 0, "");
    }

    boolean isPositive() {
        return code / 100 == 2;
    }

    /** Returns the enhanced status code (RFC 3463), such as 5.1.1; empty if the reply has none. */
    String status() {
        Matcher found = STATUS.matcher(text);
        return found.find() ? found.group(1) : "";
    }

    /**
     * Returns the text without its addresses. They are the record's text, which must not be logged or decide anything.
     */
    String words() {
        return ADDRESS.matcher(text).replaceAll("").replaceAll(" +", " ").strip();
    }

    /** Returns the beginning of the {@link #words} in quotation marks, for a message. */
    String quoted() {
        String words = words();
        return '"' + words.substring(0, Math.min(words.length(), MAX_QUOTED_LENGTH)) + '"';
    }

    /** Returns only the codes, so that it can be logged. */
    @Override
    public String toString() {
        return (code + " " + status()).strip();
    }
}
