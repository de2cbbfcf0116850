package io.effectivelyonce.reporting;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Gives each JVM of the build's tests a {@link ConsoleReport}. */
public final class ConsoleSessionListener implements LauncherSessionListener {
    /** Maven sends {@code System.err} to a file, but shows what is written to the descriptor itself. */
    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private final ConsoleReport report =
            new ConsoleReport(module(), System.getProperty(SeedHook.PROPERTY), CONSOLE::println);

    private static String module() {
        Path here = Path.of("").toAbsolutePath();
        return Path.of(System.getProperty("project.root", ""))
                .toAbsolutePath()
                .relativize(here)
                .toString();
    }

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        session.getLauncher().registerTestExecutionListeners(report);
    }
}
