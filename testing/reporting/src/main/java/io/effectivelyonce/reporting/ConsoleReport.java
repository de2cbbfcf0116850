package io.effectivelyonce.reporting;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints a line of progress about once a minute, and for each failure its seed and the command that repeats it. */
public final class ConsoleReport implements TestExecutionListener {
    /** The seed that random tests have without {@code -Dseed}. */
    public static final String DEFAULT_SEED = "22";

    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final String module;
    private final String seed;
    private final Clock clock;
    private final Consumer<String> console;
    private Instant printed;
    private int passed;
    private int failed;
    private int skipped;

    /**
     * A report for the tests of one module.
     *
     * @param module its folder in the checkout
     * @param seed the value of {@code -Dseed}, or null without one
     */
    public ConsoleReport(String module, String seed, Clock clock, Consumer<String> console) {
        this.module = module;
        this.seed = seed;
        this.clock = clock;
        this.console = console;
        this.printed = clock.instant();
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case ABORTED -> skipped++;
            case FAILED -> {
                failed++;
                printFailure(test);
            }
        }
        if (test.isTest() && clock.instant().isAfter(printed.plus(INTERVAL))) {
            printed = clock.instant();
            console.accept(module + ": " + (passed + failed) + " tests so far, now in " + className(test));
        }
    }

    /** Prints the counts, unless there were no tests. */
    public synchronized void printTotals() {
        if (passed + failed + skipped > 0) {
            console.accept("%s: %d passed, %d failed, %d skipped"
                    .formatted(module.substring(module.lastIndexOf('/') + 1), passed, failed, skipped));
        }
    }

    private void printFailure(TestIdentifier test) {
        String name = className(test);
        boolean integration = name.endsWith("IT");
        console.accept("FAILED %s %s, with seed %s. Logs: %s/target/%s-reports"
                .formatted(
                        name,
                        test.getDisplayName(),
                        seed == null ? DEFAULT_SEED : seed,
                        module,
                        integration ? "failsafe" : "surefire"));
        console.accept("  repeat: ./mvnw -pl %s -am -D%s='%s'%s verify"
                .formatted(
                        module,
                        integration ? "it.test" : "test",
                        name + method(test, name),
                        seed == null ? "" : " -Dseed=" + seed));
    }

    /** The simple name of the outermost class, or the engine's name if the engine itself has failed. */
    private static String className(TestIdentifier test) {
        List<UniqueId.Segment> segments = test.getUniqueIdObject().getSegments();
        String name = segments.get(Math.min(1, segments.size() - 1)).getValue();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Maven can't select a method of an inherited nested class, so for nested classes the whole outer class is repeated. */
    private static String method(TestIdentifier test, String className) {
        return test.getSource().orElse(null) instanceof MethodSource method
                        && method.getClassName().endsWith("." + className)
                ? "#" + method.getMethodName()
                : "";
    }
}
