package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.encoding.GrowableBuffer;

/** A row as it is sent to the server. It isn't a record class, because their toString() contains the values. */
public final class BinaryRow {

    private final byte[] bytes;
    private final String key;

    public BinaryRow(byte[] bytes, String key) {
        this.bytes = bytes;
        this.key = key;
    }

    public int size() {
        return bytes.length;
    }

    /** The value that rows are sorted by; may be null. */
    public String key() {
        return key;
    }

    public void copy(GrowableBuffer to) {
        to.put(bytes);
    }
}
