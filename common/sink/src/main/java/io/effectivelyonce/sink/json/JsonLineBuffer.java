package io.effectivelyonce.sink.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Writes JSON in memory. The generator and the buffer are reused, because creating them takes as long as writing a
 * small document. This class is not thread-safe.
 */
public final class JsonLineBuffer {
    /** Generators from this factory write no separator between two top-level values. */
    private static final JsonFactory JSON =
            new JsonFactoryBuilder().rootValueSeparator((String) null).build();

    /** This capacity suffices for most documents. A buffer that has grown larger isn't reused. */
    private static final int CAPACITY = 16 * 1024;

    private ByteArrayOutputStream lines;
    private JsonGenerator json;

    /**
     * This flag is false between begin and end, because an error would leave the generator in the middle of a value.
     */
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

    /** Returns the generator that writes to the buffer. */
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

    /** Returns everything that was written since {@link #begin}. */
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
