package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs runs, and shrinks one that breaks a guarantee. Not thread-safe. */
final class Simulation {
    /** A smaller run has other steps, so that its faults have to be tried at several places. */
    private static final int VARIANTS = 60;

    private final Executor threads;
    private final Map<String, Long> seen = new HashMap<>();

    Simulation(Executor threads) {
        this.threads = threads;
    }

    /** How often each thing has happened in the runs so far. */
    Map<String, Long> seen() {
        return new TreeMap<>(seen);
    }

    /** The guarantee that the run breaks; empty if none. */
    Optional<AssertionError> run(Scenario scenario) {
        SimulatedScheduler scheduler = new SimulatedScheduler(scenario.schedule(), threads);
        return new Run(scenario, scheduler, new History(scheduler, false, seen)).run();
    }

    /** A scenario that breaks the same guarantee, and of which no single part can be left out. */
    Scenario shrink(Scenario failing) {
        String guarantee = guarantee(run(failing).orElseThrow());
        Scenario smallest = failing;
        while (true) {
            Optional<Scenario> smaller = smaller(smallest).stream()
                    .flatMap(each -> IntStream.range(0, VARIANTS).mapToObj(each::variant))
                    .filter(each -> run(each).map(Simulation::guarantee).equals(Optional.of(guarantee)))
                    .findFirst();
            if (smaller.isEmpty()) {
                return smallest;
            }
            smallest = smaller.get();
        }
    }

    static String guarantee(AssertionError broken) {
        return broken.getMessage().replaceFirst("(?s):.*|task [A-Z]\\S*", "");
    }

    private static List<Scenario> smaller(Scenario scenario) {
        List<Scenario> all = new ArrayList<>();
        long schedule = scenario.schedule();
        Setup setup = scenario.setup();
        for (List<Fault> faults : shorter(scenario.faults())) {
            all.add(new Scenario(schedule, setup, scenario.events(), faults));
        }
        for (List<Event> events : shorter(scenario.events())) {
            if (!events.isEmpty()) {
                all.add(new Scenario(schedule, setup, inOrder(events), scenario.faults()));
            }
        }
        for (String plain : List.of("tasks=1", "writers=1", "writers=2", "linger=0", "slow=false")) {
            String text = setup.toString().replaceFirst(plain.replaceFirst("=.*", "=[^,]*"), plain);
            Setup simpler = Scenario.record(Setup.class, text);
            if (!simpler.equals(setup) && simpler.writers() <= setup.writers()) {
                all.add(new Scenario(schedule, simpler, scenario.events(), scenario.faults()));
            }
        }
        return all;
    }

    /** Without its original, a duplicate would be an event out of order. */
    private static List<Event> inOrder(List<Event> events) {
        List<Event> kept = new ArrayList<>();
        for (Event event : events) {
            if (kept.contains(event) || kept.stream().allMatch(earlier -> earlier.n() < event.n())) {
                kept.add(event);
            }
        }
        return kept;
    }

    /** The list without each half, then without each quarter, and so on. */
    private static <T> List<List<T>> shorter(List<T> list) {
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
    static String report(Scenario scenario) {
        Run run = Run.of(scenario);
        Optional<AssertionError> broken = run.run();
        return scenario + "\n\n"
                + run.history.lines().stream().limit(200).collect(Collectors.joining("\n")) + "\n\n"
                + broken.map(error -> "Broken: " + error.getMessage()
                                + (error.getCause() == null
                                        ? ""
                                        : " at " + List.of(error.getCause().getStackTrace())))
                        .orElse("All guarantees have held.");
    }
}
