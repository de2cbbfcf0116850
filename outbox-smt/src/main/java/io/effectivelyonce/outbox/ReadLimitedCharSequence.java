package io.effectivelyonce.outbox;

/**
 * A character sequence that limits how often its characters are read, to stop catastrophic backtracking. Some regular
 * expressions take exponential time on input that they don't match. The task would then hang without a message, and
 * nothing could interrupt it.
 */
final class ReadLimitedCharSequence implements CharSequence {
    /** Thrown to the matcher when the limit is reached. */
    static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Exhausted() {
            super("The text was read too often", null, false, false);
        }
    }

    /**
     * So many reads take well under a second, and a simple expression needs thousands of times fewer for a long text.
     */
    private static final int READS = 20_000_000;

    private final String text;
    private int reads;

    ReadLimitedCharSequence(String text) {
        this.text = text;
    }

    @Override
    public char charAt(int index) {
        if (++reads > READS) {
            throw new Exhausted();
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.subSequence(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
