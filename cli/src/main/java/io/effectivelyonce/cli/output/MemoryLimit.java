package io.effectivelyonce.cli.output;

/**
 * Tracks the memory use of a collection that grows with a topic or a table, and fails the command before the collection
 * occupies half of the heap. Running out of memory would terminate the JVM without an explanation.
 */
public final class MemoryLimit {
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 2;

    private final String what;
    private final String fix;
    private long bytes;

    /**
     * @param what describes the contents of the collection, in the plural
     * @param fix is empty if only a larger heap helps
     */
    public MemoryLimit(String what, String fix) {
        this.what = what;
        this.fix = fix;
    }

    /** Counts the bytes and returns true, unless they exceed the limit. */
    public boolean tryAdd(long more) {
        boolean fits = bytes + more <= MAX_BYTES;
        bytes += fits ? more : 0;
        return fits;
    }

    public void add(long more) {
        if (!tryAdd(more)) {
            throw exceeded();
        }
    }

    public CommandException exceeded() {
        long gigabytes = 4 * MAX_BYTES / (1 << 30) + 1;
        return new CommandException(what + " need more than " + (MAX_BYTES >> 20)
                + " MB, which is half of the CLI's heap; " + (fix.isEmpty() ? "" : fix + ", or ")
                + "raise the heap, for example with JAVA_OPTS=-Xmx" + gigabytes + "g");
    }
}
