package io.effectivelyonce.delivery.template;

import io.effectivelyonce.sink.RecordException;
import java.io.Writer;
import java.util.function.Consumer;

/**
 * Collects a template's output up to a size limit, because loops can make it far larger than its record. Long output is
 * first only measured and then rendered again, so that output above the limit is never held in memory.
 */
public final class LimitedText extends Writer {
    /**
     * The output is held in memory up to four times before it is sent, so a larger result would leave too little memory
     * for the worker.
     */
    private static final long MAX_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE / 4);

    /** Percent-encoding can make a section's content several times as large. */
    private static final long MAX_BYTES_TO_FORMAT = MAX_BYTES / 6;

    private static final int MAX_UNMEASURED_CHARACTERS = 1 << 20;
    private static final char LAST_OF_ASCII = 0x7F;

    private final StringBuilder text;
    private final long maxKept;
    private final long maxBytes;
    private long length;

    /** Java needs at least two bytes for each character to encode a string that isn't all ASCII. */
    private int bytesPerCharacter = 1;

    private LimitedText(StringBuilder text, long maxKept, long maxBytes) {
        this.text = text;
        this.maxKept = maxKept;
        this.maxBytes = maxBytes;
    }

    /**
     * Returns what the template writes.
     *
     * @throws RecordException if that exceeds the limit
     */
    static String of(Consumer<Writer> template) {
        return collect(template, MAX_BYTES);
    }

    /** Returns the content of a formatting section, which has a lower limit. */
    static String toFormat(Consumer<Writer> content) {
        return collect(content, MAX_BYTES_TO_FORMAT);
    }

    /**
     * Checks the size of a string that is built in another way.
     *
     * @throws RecordException if it exceeds the limit
     */
    public static void check(long bytes) {
        check(bytes, MAX_BYTES);
    }

    private static void check(long bytes, long maxBytes) {
        if (bytes > maxBytes) {
            throw new RecordException("the result would take more than " + maxBytes / 1_000_000
                    + " MB of the worker's heap; shorten the record's lists, loop over them less often, or raise the"
                    + " heap (-Xmx)");
        }
    }

    private static String collect(Consumer<Writer> template, long maxBytes) {
        LimitedText first = new LimitedText(new StringBuilder(), MAX_UNMEASURED_CHARACTERS, maxBytes);
        template.accept(first);
        if (first.length <= first.maxKept) {
            return first.text.toString();
        }
        LimitedText whole = new LimitedText(new StringBuilder((int) first.length), Long.MAX_VALUE, maxBytes);
        template.accept(whole);
        return whole.text.toString();
    }

    @Override
    public void write(char[] characters, int offset, int count) {
        write(new String(characters, offset, count), 0, count);
    }

    @Override
    public void write(String part, int offset, int count) {
        for (int i = offset; i < offset + count; i++) {
            if (part.charAt(i) > LAST_OF_ASCII) {
                bytesPerCharacter = 2;
            }
        }
        length += count;
        check(length * bytesPerCharacter, maxBytes);
        if (length <= maxKept) {
            text.append(part, offset, offset + count);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
