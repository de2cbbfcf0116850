package io.effectivelyonce.core.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

/** Decodes user-written text files. It never guesses an encoding, and rejects a file with an unsupported one. */
public final class TextFile {
    /** Says why a file was rejected. It continues a sentence that begins with the name of the file or its option. */
    public static final String NOT_UTF_8 = "is not UTF-8 text; save the file as UTF-8, and not as UTF-16 or ANSI";

    private TextFile() {}

    public static String utf8(byte[] content) throws CharacterCodingException {
        return decode(content, UTF_8);
    }

    /** Decodes a format such as PEM, whose data is ASCII, and whose comments may have any byte. */
    public static String ascii(byte[] content) throws CharacterCodingException {
        return decode(content, ISO_8859_1);
    }

    /** Removes the mark of UTF-8 from the beginning of each line, because users join files that each have one. */
    public static byte[] withoutByteOrderMarks(byte[] content) {
        return new String(content, ISO_8859_1)
                .replaceAll("(?md)^\\xEF\\xBB\\xBF", "")
                .getBytes(ISO_8859_1);
    }

    private static String decode(byte[] content, Charset charset) throws CharacterCodingException {
        String text = charset.newDecoder()
                .decode(ByteBuffer.wrap(withoutByteOrderMarks(content)))
                .toString();
        // The decoder accepts the zero bytes of UTF-16, which no text has.
        if (text.contains("\0")) {
            throw new CharacterCodingException();
        }
        return text;
    }
}
