package io.effectivelyonce.sink.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Writes JSON in memory. The generator and the buffer are reused, because creating them takes as long as writing a small document. Not
 * thread-safe.
 */
public final class JsonLineBuffer {
    /** Writes nothing between two values. */
    private static final JsonFactory JSON =
            new JsonFactoryBuilder().rootValueSeparator((String) null).build();

    /** Enough for most documents; a larger buffer isn't kept. */
    private static final int CAPACITY = 16 * 1024;

    private ByteArrayOutputStream lines;
    private JsonGenerator json;

    /** False between begin and end: after an error the generator is in the middle of a value. */
    private boolean reusable;

    /** Starts with an empty buffer. */
    public JsonLineBuffer begin() {
        if (!reusable || lines.size() > CAPACITY) {
            lines = new ByteArrayOutputStream(CAPACITY);
            json = generator();
        }
        lines.reset();
        reusable = false;
        return this;
    }

    private JsonGenerator generator() {
        try {
            return JSON.createGenerator(lines);
        } catch (IOException e) {
            throw unexpected(e);
        }
    }

    /** Writes to the buffer. */
    public JsonGenerator json() {
        return json;
    }

    /** Appends encoded JSON. */
    public void append(byte[] text) {
        flush();
        lines.writeBytes(text);
    }

    public void endLine() {
        flush();
        lines.write('\n');
    }

    /** Everything that was written since {@link #begin}. */
    public byte[] end() {
        flush();
        reusable = true;
        return lines.toByteArray();
    }

    private void flush() {
        try {
            json.flush();
        } catch (IOException e) {
            throw unexpected(e);
        }
    }

    public static UncheckedIOException unexpected(IOException e) {
        return new UncheckedIOException("writing to memory does not fail", e);
    }
}
