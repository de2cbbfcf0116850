package io.effectivelyonce.smtp.template;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.sink.RecordException;
import jakarta.mail.internet.MimeUtility;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Encodes text for a header so that the recipient sees exactly that text. */
public final class HeaderText {
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    /**
     * Matches anything but printable ASCII; {@code =?}, which a reader would decode; and a word of 800 characters or a
     * run of 80 spaces, which can't be folded and could exceed the 998 characters of a line.
     */
    private static final Pattern NEEDS_ENCODING = Pattern.compile("[^ -~]|=\\?|(?<![^ ])[^ ]{800}|(?<! ) {80}");

    private static final Pattern LINE_BREAKS = Pattern.compile("[\\r\\n\\x0B\\f\\x85]+");

    /** So many bytes fit into the 75 characters of an encoded word (RFC 2047). */
    private static final int BYTES_IN_WORD = 45;

    private HeaderText() {}

    /**
     * Returns a string that people read, such as a subject or a name, with spaces for its line breaks.
     *
     * @throws RecordException if it has other control characters
     */
    public static String onOneLine(String text) {
        return requireValid(LINE_BREAKS.matcher(text).replaceAll(" "));
    }

    public static boolean isAscii(String text) {
        return text.chars().allMatch(character -> character < 0x80);
    }

    /**
     * Returns the text if a header can contain it.
     *
     * @throws RecordException if it can't
     */
    public static String requireValid(String text) {
        if (CONTROL_CHARACTER.matcher(text).find()) {
            throw new RecordException(
                    "a value has a line break or another control character, which an email's header can't"
                            + " contain; remove it in the producer, or move the value to the body");
        }
        return requireUnicode(text);
    }

    /** Returns the text if it can be written as UTF-8. */
    public static String requireUnicode(String text) {
        if (!Surrogates.arePaired(text)) {
            throw new RecordException("a string in it has half of a surrogate pair, which can't be sent as UTF-8");
        }
        return text;
    }

    /** Returns the value of a header such as the subject in ASCII. */
    public static String encode(String text) {
        return NEEDS_ENCODING.matcher(text).find() ? encodedWords(text) : text;
    }

    /** Returns the name before an address in ASCII, in a form in which none of its characters has a special meaning. */
    static String encodeName(String name) {
        boolean quotable = name.indexOf('"') < 0
                && name.indexOf('\\') < 0
                && !NEEDS_ENCODING.matcher(name).find();
        return quotable ? '"' + name + '"' : encodedWords(name);
    }

    /** Breaks the encoded value of a header into lines. */
    public static String fold(String header, String encoded) {
        return MimeUtility.fold(header.length() + 2, encoded);
    }

    /** Writes the text as the encoded words of RFC 2047. The library would do that only for text outside of ASCII. */
    private static String encodedWords(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        StringJoiner words = new StringJoiner(" ");
        for (int from = 0; from < bytes.length; ) {
            int end = endOfWord(bytes, from);
            words.add("=?UTF-8?B?" + Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, from, end)) + "?=");
            from = end;
        }
        return words.toString();
    }

    /** Some readers show a space between the encoded words of a name, so a word ends at a space if it can. */
    private static int endOfWord(byte[] utf8, int from) {
        int limit = from + BYTES_IN_WORD;
        if (limit >= utf8.length) {
            return utf8.length;
        }
        for (int end = limit; end > from; end--) {
            if (utf8[end - 1] == ' ') {
                return end;
            }
        }
        while ((utf8[limit] & 0xC0) == 0x80) { // this byte continues a character
            limit--;
        }
        return limit;
    }
}
