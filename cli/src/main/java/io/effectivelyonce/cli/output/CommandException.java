package io.effectivelyonce.cli.output;

import java.nio.file.Path;

/** Ends a command with one line that says what was found and what to do. */
public final class CommandException extends RuntimeException {
    private final int exitCode;

    public CommandException(String problemAndRemedy) {
        this(problemAndRemedy, ExitCodes.FAILED);
    }

    private CommandException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /** The command could go on, but that would not be safe. */
    public static CommandException refused(String reason) {
        return new CommandException(reason, ExitCodes.ATTENTION);
    }

    public static CommandException usage(String remedy) {
        return new CommandException(remedy, ExitCodes.USAGE);
    }

    /** The cause's message is left out, because that of a parser quotes the file. */
    public static CommandException unreadable(Path file, Exception cause) {
        return new CommandException(file + " can't be read (" + cause.getClass().getSimpleName()
                + "); check its path, permissions and format");
    }

    public static CommandException interrupted() {
        Thread.currentThread().interrupt();
        return new CommandException("interrupted; run the command again to finish");
    }

    public int exitCode() {
        return exitCode;
    }
}
