package io.effectivelyonce.outbox.message;

import io.effectivelyonce.core.data.ConnectValues;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Decodes the content of a logical message. Depending on {@code binary.handling.mode} it arrives as bytes, or as base64
 * or hexadecimal text.
 *
 * <p>The first character distinguishes base64 from hexadecimal text, because the decoded text starts with a brace or
 * white space. That is 7, 2 or 0 in hexadecimal digits, and e, I, C or D in base64.
 */
final class LogicalMessageDecoder {
    private LogicalMessageDecoder() {}

    /** The decoded text; empty if the content can't be decoded. */
    static Optional<String> document(Object content) {
        if (content instanceof byte[] bytes) {
            return text(ByteBuffer.wrap(bytes));
        }
        if (content instanceof ByteBuffer bytes) {
            return text(bytes.duplicate());
        }
        return content instanceof String encoded && !encoded.isEmpty()
                ? decode(encoded).flatMap(LogicalMessageDecoder::text)
                : Optional.empty();
    }

    /** The content for troubleshooting: its text, or its bytes in hexadecimal digits. */
    static String raw(Object content) {
        if (content instanceof byte[] bytes) {
            return text(ByteBuffer.wrap(bytes)).orElseGet(() -> HexFormat.of().formatHex(bytes));
        }
        if (content instanceof ByteBuffer buffer) {
            return raw(ConnectValues.bytes(buffer));
        }
        return content instanceof String text ? text : null;
    }

    private static Optional<ByteBuffer> decode(String encoded) {
        try {
            byte[] bytes = switch (encoded.charAt(0)) {
                case '7', '2', '0' -> HexFormat.of().parseHex(encoded);
                default -> Base64.getDecoder().decode(encoded.replace('-', '+').replace('_', '/'));
            };
            return Optional.of(ByteBuffer.wrap(bytes));
        } catch (IllegalArgumentException notEncoded) {
            return Optional.empty();
        }
    }

    private static Optional<String> text(ByteBuffer bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
