package io.effectivelyonce.jdbc.encoding;

import java.nio.ByteBuffer;

/** A byte buffer that grows as needed, in network byte order. */
public final class GrowableBuffer {
    private ByteBuffer bytes;

    public GrowableBuffer(int capacity) {
        bytes = ByteBuffer.allocate(capacity);
    }

    private ByteBuffer roomFor(int more) {
        if (bytes.remaining() < more) {
            ByteBuffer larger = ByteBuffer.allocate(Math.max(2 * bytes.capacity(), bytes.position() + more));
            bytes = larger.put(bytes.flip());
        }
        return bytes;
    }

    public GrowableBuffer putShort(int value) {
        roomFor(Short.BYTES).putShort((short) value);
        return this;
    }

    public GrowableBuffer putInt(int value) {
        roomFor(Integer.BYTES).putInt(value);
        return this;
    }

    public GrowableBuffer putLong(long value) {
        roomFor(Long.BYTES).putLong(value);
        return this;
    }

    public GrowableBuffer put(int value) {
        roomFor(1).put((byte) value);
        return this;
    }

    public GrowableBuffer put(byte[] value) {
        return put(value, 0, value.length);
    }

    public GrowableBuffer put(byte[] from, int start, int length) {
        roomFor(length).put(from, start, length);
        return this;
    }

    public int size() {
        return bytes.position();
    }

    /** Discards everything after the first {@code size} bytes. */
    public void cut(int size) {
        bytes.position(size);
    }

    /** The backing array, whose first {@link #size()} bytes are the content. */
    public byte[] array() {
        return bytes.array();
    }
}
