package io.effectivelyonce.cli.output;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/**
 * Ends a subcommand with an exit code and a one-line message, which says what was found and what the operator should
 * do.
 */
public final class CommandException extends RuntimeException {
    private final int exitCode;

    public CommandException(String problemAndFix) {
        this(problemAndFix, ExitCodes.FAILED);
    }

    private CommandException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Returns the exception for a subcommand that stops because continuing would not be safe. */
    public static CommandException refused(String reason) {
        return new CommandException(reason, ExitCodes.ATTENTION);
    }

    public static CommandException usage(String fix) {
        return new CommandException(fix, ExitCodes.USAGE);
    }

    /**
     * Returns the exception for an unreadable file. It leaves out the cause's message, because a parser's message
     * quotes the file.
     */
    public static CommandException unreadable(Path file, Exception cause) {
        return new CommandException(file + " can't be read (" + cause.getClass().getSimpleName()
                + "); check its path, permissions and format");
    }

    public static CommandException interrupted() {
        Thread.currentThread().interrupt();
        return new CommandException("interrupted; run the command again to finish");
    }

    /**
     * Returns the query's result, or the fallback if the query fails because a server, a secret or a permission is
     * unavailable here. If that leaves out a check, use {@link Report#check}, which can say so.
     */
    public static <T> T valueOr(Supplier<T> query, T fallback) {
        try {
            return query.get();
        } catch (CommandException | KafkaException e) {
            return fallback;
        }
    }

    /** Returns whether the step fails because a server, a secret or a permission is unavailable here. */
    public static boolean fails(Runnable step) {
        try {
            step.run();
            return false;
        } catch (CommandException | KafkaException e) {
            return true;
        }
    }

    /** Returns the same failure with a further sentence. */
    public CommandException followedBy(String sentence) {
        return new CommandException(getMessage().replaceFirst("\\.?$", ". ") + sentence, exitCode);
    }

    public int exitCode() {
        return exitCode;
    }
}
