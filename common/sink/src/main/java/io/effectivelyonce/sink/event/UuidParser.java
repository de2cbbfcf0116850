package io.effectivelyonce.sink.event;

import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/** Parses UUIDs: 32 hexadecimal digits, with or without the four dashes. */
public final class UuidParser {
    private static final int DASHED = 36;
    private static final int BARE = 32;

    private UuidParser() {}

    /** Parses a UUID; empty if the text isn't one. */
    public static Optional<UUID> parse(String text) {
        try {
            if (dashed(text)) {
                return Optional.of(new UUID(
                        hex(text, 0, 8) << 32 | hex(text, 9, 13) << 16 | hex(text, 14, 18),
                        hex(text, 19, 23) << 48 | hex(text, 24, DASHED)));
            }
            return text.length() == BARE
                    ? Optional.of(new UUID(hex(text, 0, BARE / 2), hex(text, BARE / 2, BARE)))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static boolean dashed(String text) {
        return text.length() == DASHED
                && text.charAt(8) == '-'
                && text.charAt(13) == '-'
                && text.charAt(18) == '-'
                && text.charAt(23) == '-';
    }

    private static long hex(String text, int from, int to) {
        return HexFormat.fromHexDigitsToLong(text, from, to);
    }
}
