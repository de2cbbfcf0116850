package io.effectivelyonce.reporting;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Gives each JVM of the build's tests a {@link ConsoleReport}, its {@link ResultFile} and {@link FailureFiles}, and a
 * folder for its servers' logs.
 */
public final class ConsoleSessionListener implements LauncherSessionListener {
    /** Maven sends {@code System.err} to a file, but shows what is written to the descriptor itself. */
    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    /** Each JVM has its own folder, so that the logs of other forks and earlier builds aren't mistaken for its own. */
    private static final Path SERVER_LOGS = Path.of(
                    "target", "server-logs", "jvm-" + ProcessHandle.current().pid())
            .toAbsolutePath();

    private final ConsoleReport report =
            new ConsoleReport(module(), System.getProperty(SeedHook.PROPERTY), SERVER_LOGS, CONSOLE::println);

    private static String module() {
        Path here = Path.of("").toAbsolutePath();
        return Path.of(System.getProperty("project.root", ""))
                .toAbsolutePath()
                .relativize(here)
                .toString();
    }

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        System.setProperty("servers.logs", SERVER_LOGS.toString());
        session.getLauncher().registerTestExecutionListeners(report);
        String results = System.getProperty(ResultFile.PROPERTY);
        if (results != null) {
            session.getLauncher().registerTestExecutionListeners(new ResultFile(Path.of(results)));
        }
        String failures = System.getProperty(FailureFiles.PROPERTY);
        if (failures != null) {
            session.getLauncher().registerTestExecutionListeners(new FailureFiles(Path.of(failures)));
        }
    }
}
