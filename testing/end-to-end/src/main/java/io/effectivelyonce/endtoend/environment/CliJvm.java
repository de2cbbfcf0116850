package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.localstack.server.JavaServer;
import java.io.File;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The JVM options for processes of the CLI. The first {@code verify}, which loads the most classes, writes an archive
 * of them (class data sharing), with which all later commands start faster.
 */
public final class CliJvm {
    private static final String SHORT_LIVED =
            "-XX:TieredStopAtLevel=1 -XX:-UseDynamicNumberOfCompilerThreads -XX:MetaspaceSize=256m -Xlog:disable";
    private static final File ARCHIVE =
            new File(System.getProperty("java.io.tmpdir"), "effectively-once-" + UUID.randomUUID() + ".jsa");

    /** A JVM without the JDK's own archive refuses to write one, and the CLI's script splits its options at spaces. */
    private static final AtomicBoolean TO_WRITE =
            new AtomicBoolean(System.getProperty("java.vm.info").contains("sharing")
                    && Runtime.version().feature() < JavaServer.NO_ARCHIVE_FROM_JDK
                    && !ARCHIVE.getPath().contains(" "));

    private static volatile boolean written;

    private CliJvm() {}

    /** Returns the value for {@code JAVA_OPTS}. */
    public static String options() {
        return written ? SHORT_LIVED + " -XX:SharedArchiveFile=" + ARCHIVE : SHORT_LIVED;
    }

    /** Passes the options to a function that runs the command with these arguments to its end. */
    static CommandRun run(String arguments, Function<String, CommandRun> command) {
        if (!arguments.startsWith("verify") || !TO_WRITE.getAndSet(false)) {
            return command.apply(options());
        }
        ARCHIVE.deleteOnExit();
        CommandRun run = command.apply(SHORT_LIVED + " -XX:ArchiveClassesAtExit=" + ARCHIVE);
        written = ARCHIVE.exists();
        return run;
    }
}
