package io.effectivelyonce.jdbc.simulation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The program of {@code bin/simulate}. */
public final class Simulate {
    private static final String USAGE = """
            Usage: bin/simulate [--runs N] [--seed FIRST]   makes N runs (10000), and shrinks the first that breaks a guarantee
                   bin/simulate --show SEED|FILE             prints the history of one run""";

    private Simulate() {}

    public static void main(String[] args) throws Exception {
        // the tests' settings turn it on, and many runs would log a loss
        System.setProperty("org.slf4j.simpleLogger.log.io.effectivelyonce.jdbc.offsets.LostCommitDetector", "off");
        Map<String, String> options = new HashMap<>();
        for (int i = 0; i + 1 < args.length; i += 2) {
            options.put(args[i], args[i + 1]);
        }
        String show = options.remove("--show");
        if (args.length % 2 != 0
                || !Set.of("--runs", "--lives", "--seed").containsAll(options.keySet())
                || !options.values().stream().allMatch(value -> value.matches("\\d{1,18}"))
                || (show != null && !show.matches("\\d{1,18}") && !Files.isRegularFile(Path.of(show)))) {
            System.err.println(USAGE);
            System.exit(2);
        }
        if (show != null) {
            System.out.println(Simulation.report(
                    show.matches("\\d+")
                            ? Scenario.random(Long.parseLong(show))
                            : Scenario.parse(Files.readString(Path.of(show)))));
            return;
        }
        long first = Long.parseLong(options.getOrDefault("--seed", Long.toString(System.currentTimeMillis())));
        long runs = Long.parseLong(options.getOrDefault("--runs", options.getOrDefault("--lives", "10000")));
        ExecutorService threads = threads();
        System.exit(
                threads.submit(() -> run(new Simulation(threads), first, runs)).get() ? 0 : 1);
    }

    /** Virtual threads take turns several times as fast. Before Java 24 they would keep their carrier inside a monitor. */
    private static ExecutorService threads() throws ReflectiveOperationException {
        return Runtime.version().feature() >= 24
                ? (ExecutorService) Executors.class
                        .getMethod("newVirtualThreadPerTaskExecutor")
                        .invoke(null)
                : Executors.newCachedThreadPool();
    }

    private static boolean run(Simulation simulation, long first, long runs) {
        System.out.printf("Making %,d runs from seed %d.%n", runs, first);
        long begin = System.nanoTime();
        long lastShown = begin;
        for (long done = 0; done < runs; done++) {
            Scenario scenario = Scenario.random(first + done);
            Optional<AssertionError> broken = simulation.run(scenario);
            if (broken.isPresent()) {
                System.out.printf(
                        "Seed %d: %s%nShrinking ...%n%n",
                        first + done, broken.get().getMessage());
                System.out.println(Simulation.report(simulation.shrink(scenario)));
                return false;
            }
            long now = System.nanoTime();
            if (now - lastShown > Duration.ofSeconds(10).toNanos()) {
                lastShown = now;
                double seconds = (now - begin) / 1e9;
                System.out.printf("%,d runs, %.0f s left%n", done + 1, seconds / (done + 1) * (runs - done - 1));
            }
        }
        System.out.printf(
                "All guarantees have held in %,d runs, in %.0f s.%n", runs, (System.nanoTime() - begin) / 1e9);
        return true;
    }
}
