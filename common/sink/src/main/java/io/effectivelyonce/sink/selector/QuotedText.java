package io.effectivelyonce.sink.selector;

/** Provides a hint for a string that arrives with its JSON quotes still around it, which is easy to overlook. */
public final class QuotedText {
    private QuotedText() {}

    /** Returns the text without the quotes around it, if it has any. */
    public static String unquoted(String text) {
        return isQuoted(text) ? text.substring(1, text.length() - 1) : text;
    }

    /** Returns a remark in brackets after a space if the value is text in quotes, or else an empty string. */
    public static String hint(Object value) {
        return value instanceof String text && isQuoted(text)
                ? " (the text has quotes around it, which Spring Kafka adds to a header that isn't a String; have the"
                        + " producer call toString())"
                : "";
    }

    private static boolean isQuoted(String text) {
        return text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    }
}
