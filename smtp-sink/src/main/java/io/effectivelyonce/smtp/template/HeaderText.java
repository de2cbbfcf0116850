package io.effectivelyonce.smtp.template;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.sink.RecordException;
import jakarta.mail.internet.MimeUtility;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Writes text into a header so that the reader gets exactly that text. */
public final class HeaderText {
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    /** A reader would decode {@code =?}, and a word that can't be folded would exceed the 998 characters of a line. */
    private static final Pattern NEEDS_ENCODING = Pattern.compile("[^ -~]|=\\?|(?<![^ ])[^ ]{800}|(?<! ) {80}");

    /** So many code points fit into an encoded word (RFC 2047) even if each has four bytes. */
    private static final int CODE_POINTS_IN_WORD = 11;

    private HeaderText() {}

    /**
     * Returns the text if a header can contain it.
     *
     * @throws RecordException if it can't
     */
    public static String requireValid(String text) {
        if (CONTROL_CHARACTER.matcher(text).find()) {
            throw new RecordException(
                    "a value has a line break or another control character, which a mail's header can't contain; remove it in the producer, or move the value to the body");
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

    /** The library encodes only text that has other characters than ASCII. */
    private static String encodedWords(String text) {
        int[] codePoints = text.codePoints().toArray();
        StringJoiner words = new StringJoiner(" ");
        for (int from = 0; from < codePoints.length; from += CODE_POINTS_IN_WORD) {
            String word = new String(codePoints, from, Math.min(CODE_POINTS_IN_WORD, codePoints.length - from));
            words.add("=?UTF-8?B?" + Base64.getEncoder().encodeToString(word.getBytes(StandardCharsets.UTF_8)) + "?=");
        }
        return words.toString();
    }
}
