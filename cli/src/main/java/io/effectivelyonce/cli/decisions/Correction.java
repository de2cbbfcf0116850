package io.effectivelyonce.cli.decisions;

/** The value that an operator has given a record instead of its own. */
public final class Correction {

    private final byte[] bytes;

    public Correction(byte[] bytes) {
        this.bytes = bytes.clone();
    }

    public byte[] bytes() {
        return bytes.clone();
    }
}
