package io.effectivelyonce.cli.output;

/** The exit codes of the CLI. Scripts rely on them, so they must not change. */
public final class ExitCodes {
    public static final int OK = 0;
    public static final int ATTENTION = 1;
    public static final int USAGE = 2;
    public static final int FAILED = 3;

    private ExitCodes() {}

    public static int okIf(boolean fine) {
        return fine ? OK : ATTENTION;
    }
}
