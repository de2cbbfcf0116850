package io.effectivelyonce.httpcommon;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Reads text files in UTF-8, or in UTF-16 with a byte order mark, as PowerShell writes them. */
public final class TextFile {
    private TextFile() {}

    /** The text without a byte order mark. */
    public static String read(byte[] content) {
        int first = content.length < 2 ? 0 : (content[0] & 0xff) << 8 | (content[1] & 0xff);
        Charset charset = first == 0xfeff || first == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        String text = new String(content, charset);
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }
}
