package io.effectivelyonce.reporting;

import io.effectivelyonce.reporting.TestResult.Kind;
import io.effectivelyonce.reporting.TestResult.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up the {@link ResultFile}s below a folder. A test that was repeated counts once, with its last result. */
public final class TestSummary {
    private static final int SLOWEST_CLASSES = 20;

    private final List<TestResult> results = new ArrayList<>();

    TestSummary(Path folder) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                results.addAll(lastResults(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Prints the slowest classes and the totals of the given folder. */
    public static void main(String[] arguments) {
        TestSummary summary = new TestSummary(Path.of(arguments[0]));
        System.out.printf("%nThe slowest classes:%n");
        summary.slowestClasses().forEach(System.out::println);
        System.out.println();
        summary.totals().forEach(System.out::println);
    }

    private static Collection<TestResult> lastResults(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        Map<String, TestResult> byId = new HashMap<>();
        // A JVM that is still running may have written only a part of its last line.
        text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(TestResult::parse)
                .forEach(result -> byId.put(result.id(), result));
        return byId.values();
    }

    /** Says how far a running build is. */
    String progress() {
        List<String> running = unfinishedClasses();
        String activity = running.isEmpty() ? "building" : "running " + String.join(", ", running);
        return results.isEmpty()
                ? activity
                : "%d passed, %d failed; %s".formatted(tests(Status.PASSED).count(), failures(), activity);
    }

    /** Returns the last lines of a build, which has none if it has run no test. */
    List<String> totals() {
        if (results.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        tests(Status.SKIPPED)
                .collect(Collectors.groupingBy(
                        test -> test.className() + ": " + test.reason().replaceFirst("^Assumption failed: ", ""),
                        TreeMap::new,
                        Collectors.counting()))
                .forEach((reason, count) -> lines.add("Skipped %d in %s".formatted(count, reason)));
        List<String> unfinished = unfinishedClasses();
        unfinished.forEach(name -> lines.add(name + " has not finished, and counts as one failed test."));
        lines.add("Tests: %d passed, %d failed, %d skipped"
                .formatted(
                        tests(Status.PASSED).count(),
                        failures() + unfinished.size(),
                        tests(Status.SKIPPED).count()));
        return lines;
    }

    /** Returns minutes and seconds, as in {@code 12:05}. */
    static String format(Duration time) {
        return "%2d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
    }

    private Stream<String> slowestClasses() {
        return classes()
                .sorted(Comparator.comparing(TestResult::time).reversed())
                .limit(SLOWEST_CLASSES)
                .map(each -> format(each.time()) + "  " + each.className());
    }

    /** A class that fails before or after its tests counts too. */
    private long failures() {
        return results.stream().filter(each -> each.status() == Status.FAILED).count();
    }

    private List<String> unfinishedClasses() {
        return classes()
                .filter(each -> each.status() == Status.STARTED)
                .map(TestResult::className)
                .sorted()
                .toList();
    }

    private Stream<TestResult> classes() {
        return results.stream().filter(each -> each.kind() == Kind.CLASS);
    }

    private Stream<TestResult> tests(Status status) {
        return results.stream().filter(each -> each.kind() == Kind.TEST && each.status() == status);
    }
}
