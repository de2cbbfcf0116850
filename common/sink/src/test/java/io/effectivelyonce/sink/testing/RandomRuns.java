package io.effectivelyonce.sink.testing;

/**
 * Decides how many cases an expensive random test runs. The build repeats the same cases each time, so it runs fewer.
 */
public final class RandomRuns {
    private RandomRuns() {}

    /** Returns the second number if {@code -Dseed} is given, as in the nightly run, and otherwise the first. */
    public static int count(int inBuild, int withSeed) {
        return System.getProperty("seed") == null ? inBuild : withSeed;
    }
}
