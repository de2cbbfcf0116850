package io.effectivelyonce.reporting;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints the seed of each failed test, the place of its logs, and the command that repeats it. */
public final class ConsoleReport implements TestExecutionListener {
    /** The seed that random tests have without {@code -Dseed}. */
    public static final String DEFAULT_SEED = "22";

    private final String module;
    private final String seed;
    private final Path serverLogs;
    private final Consumer<String> console;

    /**
     * A report for the tests of one module.
     *
     * @param module its folder in the checkout
     * @param seed the value of {@code -Dseed}, or null without one
     * @param serverLogs the folder of the servers' logs, which exists once a test has started a server
     */
    public ConsoleReport(String module, String seed, Path serverLogs, Consumer<String> console) {
        this.module = module;
        this.seed = seed;
        this.serverLogs = serverLogs;
        this.console = console;
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            printFailure(test);
        }
    }

    private void printFailure(TestIdentifier test) {
        String name = TestNames.className(test);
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
        if (Files.isDirectory(serverLogs)) {
            console.accept("  logs of the servers: " + serverLogs);
        }
    }

    /**
     * Maven can't select a method of an inherited nested class, so for nested classes the whole outer class is
     * repeated.
     */
    private static String method(TestIdentifier test, String className) {
        return test.getSource().orElse(null) instanceof MethodSource method
                        && method.getClassName().endsWith("." + className)
                ? "#" + method.getMethodName()
                : "";
    }
}
