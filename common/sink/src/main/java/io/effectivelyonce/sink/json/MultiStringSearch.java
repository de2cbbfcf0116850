package io.effectivelyonce.sink.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Searches for several strings at once while reading only a few of the bytes. It checks positions at a fixed distance,
 * which is so short that every occurrence of a string covers one of them. A table tells whether the bytes at a position
 * occur in any of the strings.
 */
final class MultiStringSearch {
    private static final VarHandle FOUR_BYTES =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final int TABLE_BITS = 12;
    private static final int FEW = 4;
    private static final int FARTHEST = 16;
    private static final int GOLDEN_RATIO = 0x9E3779B1;

    private final List<byte[]> patterns;
    private final boolean[] known = new boolean[1 << TABLE_BITS];
    private final int width;
    private final int step;

    /** @param strings each with at least one character */
    MultiStringSearch(List<String> strings) {
        patterns = strings.stream()
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
        int shortest =
                patterns.stream().mapToInt(pattern -> pattern.length).min().orElse(FEW);
        width = Math.min(FEW, shortest);
        step = Math.min(FARTHEST, shortest - width + 1);
        for (byte[] pattern : patterns) {
            for (int at = 0; at < step && width == FEW; at++) {
                known[slot(pattern, at)] = true;
            }
        }
    }

    private static int slot(byte[] text, int at) {
        return ((int) FOUR_BYTES.get(text, at) * GOLDEN_RATIO) >>> (Integer.SIZE - TABLE_BITS);
    }

    /** Returns whether the text contains any of the strings. */
    boolean anyIn(byte[] text) {
        for (int at = 0; at <= text.length - width; at += step) {
            if ((width < FEW || known[slot(text, at)]) && anyAround(text, at)) {
                return true;
            }
        }
        return false;
    }

    private boolean anyAround(byte[] text, int at) {
        for (byte[] pattern : patterns) {
            for (int start = Math.max(0, at - step + 1); start <= Math.min(at, text.length - pattern.length); start++) {
                if (Arrays.equals(text, start, start + pattern.length, pattern, 0, pattern.length)) {
                    return true;
                }
            }
        }
        return false;
    }
}
