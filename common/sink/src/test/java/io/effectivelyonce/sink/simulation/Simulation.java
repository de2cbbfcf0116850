package io.effectivelyonce.sink.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Runs scenarios, and shrinks one that breaks a guarantee. Not thread-safe. */
public final class Simulation {
    /** A smaller scenario has other steps, so its faults have to be tried at several places. */
    private static final int VARIANTS = 60;

    /** On a busy machine, a run mostly waits until its next thread gets a processor. */
    private static final int AT_ONCE = 8;

    private static final int LINES_SHOWN = 200;

    private final Executor threads;
    private final Map<String, Long> seen = new HashMap<>();

    public Simulation(Executor threads) {
        this.threads = threads;
    }

    /**
     * Runs the scenarios of some seeds, several at once, and returns how often each thing has happened in them.
     *
     * @param command how the user runs this simulation
     * @throws AssertionError if a run breaks a guarantee
     */
    public static Map<String, Long> runAll(
            String command, LongFunction<Simulated<?>> scenarios, long firstSeed, int runs) {
        List<CompletableFuture<Map<String, Long>>> shares = new ArrayList<>();
        for (int share = 0; share < AT_ONCE; share++) {
            LongStream seeds =
                    LongStream.iterate(firstSeed + share, seed -> seed < firstSeed + runs, seed -> seed + AT_ONCE);
            shares.add(
                    CompletableFuture.supplyAsync(() -> runEach(command, scenarios, seeds), SimulatedScheduler.POOL));
        }
        Map<String, Long> seen = new TreeMap<>();
        shares.forEach(share -> share.join().forEach((what, count) -> seen.merge(what, count, Long::sum)));
        return seen;
    }

    private static Map<String, Long> runEach(String command, LongFunction<Simulated<?>> scenarios, LongStream seeds) {
        Simulation simulation = new Simulation(SimulatedScheduler.POOL);
        seeds.forEach(seed -> simulation.run(scenarios.apply(seed)).ifPresent(broken -> {
            throw new AssertionError(
                    broken.getMessage() + "; " + command + " --runs 1 --seed " + seed + " shrinks this run", broken);
        }));
        return simulation.seen;
    }

    /** The guarantee that the run breaks; empty if none. */
    public Optional<AssertionError> run(Simulated<?> scenario) {
        SimulatedScheduler scheduler = new SimulatedScheduler(scenario.schedule(), threads);
        return scenario.run(scheduler, new History(scheduler, false, seen));
    }

    /** A scenario that breaks the same guarantee, and of which no single part can be left out. */
    public <S extends Simulated<S>> S shrink(S failing) {
        Optional<String> guarantee = Optional.of(guarantee(run(failing).orElseThrow()));
        S smallest = failing;
        while (true) {
            Optional<S> smaller = smallest.smaller().stream()
                    .flatMap(each -> IntStream.range(0, VARIANTS).mapToObj(each::variant))
                    .filter(each -> run(each).map(Simulation::guarantee).equals(guarantee))
                    .findFirst();
            if (smaller.isEmpty()) {
                return smallest;
            }
            smallest = smaller.get();
        }
    }

    /**
     * The part of a check's message that is the same in every run: what stands before the colon, without the task's
     * name.
     */
    public static String guarantee(AssertionError broken) {
        return broken.getMessage().replaceFirst("(?s):.*|task [A-Z]\\S*", "");
    }

    /** The list without each half, then without each quarter, and so on. */
    public static <T> List<List<T>> shorter(List<T> list) {
        List<List<T>> all = new ArrayList<>();
        for (int size = Math.max(1, list.size() / 2); size > 0; size /= 2) {
            for (int from = 0; from < list.size(); from += size) {
                List<T> rest = new ArrayList<>(list);
                rest.subList(from, Math.min(list.size(), from + size)).clear();
                all.add(rest);
            }
        }
        return all;
    }

    /** The scenario, what happens in it, and how it ends. Of a long history only the beginning is shown. */
    public static String report(Simulated<?> scenario) {
        SimulatedScheduler scheduler = new SimulatedScheduler(scenario.schedule());
        History history = new History(scheduler, true, new HashMap<>());
        String end = scenario.run(scheduler, history).map(Simulation::describe).orElse("All guarantees have held.");
        return scenario + "\n\n" + history.lines().stream().limit(LINES_SHOWN).collect(Collectors.joining("\n"))
                + "\n\n" + end;
    }

    private static String describe(AssertionError broken) {
        Throwable cause = broken.getCause();
        return "Broken: " + broken.getMessage() + (cause == null ? "" : " at " + List.of(cause.getStackTrace()));
    }
}
