package io.effectivelyonce.smtp.mail;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The content of an attachment, encoded for transmission to the server. */
final class FileContent {
    private final byte[] base64;
    private final int size;
    private final boolean utf8;

    FileContent(byte[] bytes) {
        this.base64 = Base64.getMimeEncoder().encode(bytes);
        this.size = bytes.length;
        this.utf8 = decodesAsUtf8(bytes);
    }

    private static boolean decodesAsUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    /** The bytes are not a copy. */
    byte[] base64() {
        return base64;
    }

    /** Returns the size of the file before its encoding. */
    int size() {
        return size;
    }

    boolean isUtf8() {
        return utf8;
    }
}
