package io.effectivelyonce.reporting;

import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs in Maven's JVM, where it prints the progress of the tests, and their totals when Maven exits. A last module
 * could not print the totals, because Maven skips it after a failure.
 */
public final class BuildProgress {
    private static final int INTERVAL_SECONDS = 15;

    private BuildProgress() {}

    /** Takes the folder of the build's results. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        // Maven closes this class's loader when this method returns, so the threads need a loader of their own.
        URL classes = BuildProgress.class.getProtectionDomain().getCodeSource().getLocation();
        new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())
                .loadClass(BuildProgress.class.getName())
                .getMethod("start", Path.class)
                .invoke(null, Path.of(arguments[0]));
    }

    /** Starts to report the results in this folder, and returns at once. */
    @SuppressWarnings("FutureReturnValueIgnored") // The totals read the same files, and would show the same error.
    public static void start(Path folder) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(BuildProgress::daemon);
        timer.scheduleWithFixedDelay(() -> printProgress(folder), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
        Runtime.getRuntime().addShutdownHook(daemon(() -> {
            timer.shutdown();
            printTotals(folder);
        }));
    }

    private static synchronized void printProgress(Path folder) {
        Duration time = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
        System.out.println(TestSummary.format(time) + "  " + new TestSummary(folder).progress());
    }

    private static synchronized void printTotals(Path folder) {
        new TestSummary(folder).totals().forEach(System.out::println);
    }

    /** The thread is outside of the current group, whose threads Maven interrupts. */
    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(Thread.currentThread().getThreadGroup().getParent(), task, "build-progress");
        thread.setDaemon(true);
        return thread;
    }
}
