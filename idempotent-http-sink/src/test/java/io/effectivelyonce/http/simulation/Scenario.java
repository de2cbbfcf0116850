package io.effectivelyonce.http.simulation;

import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.ScenarioText;
import io.effectivelyonce.sink.simulation.Simulated;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * All that determines a run of the HTTP sink.
 *
 * <p>The runs have no access tokens and no retention. No worker freezes between handing a request to the client and
 * sending it, because no code could stop that request.
 */
record Scenario(long schedule, Setup setup, List<Event> events, List<Fault> faults) implements Simulated<Scenario> {
    private static final int PARTITIONS = 2;

    static Scenario random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Setup.Method[] methods = Setup.Method.values();
        Setup setup = Setup.random(random, methods[Math.floorMod(seed, methods.length)]);
        List<Event> events = events(random);
        return new Scenario(random.nextLong(), setup, events, faults(random, setup, events.size()));
    }

    /** A copy without a key may be in the other partition, so that two tasks compete for one event. */
    private static List<Event> events(SplittableRandom random) {
        int keys = random.nextInt(1, 7);
        List<Event> events = new ArrayList<>();
        for (int left = random.nextInt(2, 12); left > 0; left--) {
            if (!events.isEmpty() && random.nextInt(6) == 0) {
                Event original = events.get(random.nextInt(events.size()));
                events.add(
                        random.nextBoolean()
                                ? original
                                : new Event(
                                        original.n(), random.nextInt(PARTITIONS), Event.NO_KEY, original.invalid()));
            } else {
                int key = random.nextInt(keys);
                events.add(new Event(events.size() + 1, key % PARTITIONS, key, random.nextInt(10) == 0));
            }
        }
        return events;
    }

    /** Each run has few kinds of faults, so that rare combinations of them come often. */
    private static List<Fault> faults(SplittableRandom random, Setup setup, int events) {
        List<Fault.Kind> kinds = new ArrayList<>(List.of(Fault.Kind.values()));
        kinds.removeIf(kind -> random.nextInt(8) > 0);
        kinds.add(oneOf(random, Fault.Kind.LOST_RESPONSES, Fault.Kind.LATE_WORK, Fault.Kind.HANGING_REQUESTS));
        kinds.add(oneOf(
                random, Fault.Kind.CRASH, Fault.Kind.FROZEN_WORKER, Fault.Kind.FAILOVER, Fault.Kind.NEW_TEMPLATE));
        List<Fault> faults = new ArrayList<>(opening(random, setup));
        for (int left = random.nextInt(faults.isEmpty() ? 7 : 3); left > 0; left--) {
            Fault.Kind kind = kinds.get(random.nextInt(kinds.size()));
            faults.add(
                    new Fault(random.nextInt(random.nextBoolean() ? 6 : 6 + 2 * events), kind, length(random, kind)));
        }
        return faults;
    }

    /** Some runs begin with faults that chance alone would seldom put at the right moment. */
    private static List<Fault> opening(SplittableRandom random, Setup setup) {
        int choice = random.nextInt(8);
        if (choice == 0 && setup.hasTable()) {
            // An attempt's lease ends before its task gets to send the request.
            Fault.Kind delay = oneOf(random, Fault.Kind.SLOW_RESPONSE, Fault.Kind.FROZEN_WORKER);
            return List.of(new Fault(random.nextInt(2, 8), delay, 14));
        }
        if (choice <= 2 && setup.hasTable() && !setup.synchronous()) {
            // The table forgets requests that are in doubt, and their next attempts are certainly not done.
            return List.of(
                    new Fault(0, Fault.Kind.LOST_RESPONSES, random.nextInt(8, 13)),
                    new Fault(random.nextInt(8, 40), Fault.Kind.FAILOVER, 12),
                    new Fault(0, Fault.Kind.BUSY, random.nextInt(10)));
        }
        if (choice == 3 && setup.hasKeys()) {
            // A request in doubt is repeated by a task with another template.
            return List.of(
                    new Fault(0, Fault.Kind.LOST_RESPONSES, 11),
                    new Fault(random.nextInt(8, 20), Fault.Kind.NEW_TEMPLATE, random.nextInt(2)));
        }
        if (choice == 4 && setup.onUnknown() == OnUnknown.RECONCILE) {
            // During a deployment requests get lost, and then the questions about them get a maintenance page.
            return List.of(
                    new Fault(0, Fault.Kind.LOST_REQUESTS, random.nextInt(6)),
                    new Fault(random.nextInt(4, 12), Fault.Kind.MAINTENANCE_PAGE, 11));
        }
        return List.of();
    }

    private static Fault.Kind oneOf(SplittableRandom random, Fault.Kind... kinds) {
        return kinds[random.nextInt(kinds.length)];
    }

    /**
     * Half of the faults outlast a lease or a key window. A frozen worker may stand still for over an hour, which costs
     * no steps.
     */
    private static int length(SplittableRandom random, Fault.Kind kind) {
        if (random.nextBoolean()) {
            return random.nextInt(12);
        }
        return random.nextInt(12, kind == Fault.Kind.FROZEN_WORKER && random.nextInt(4) == 0 ? 22 : 15);
    }

    @Override
    public Optional<AssertionError> run(SimulatedScheduler scheduler, History history) {
        return new Run(this, scheduler, history).run();
    }

    @Override
    public List<Scenario> smaller() {
        List<Scenario> all = new ArrayList<>();
        for (List<Fault> fewer : Simulation.shorter(faults)) {
            all.add(new Scenario(schedule, setup, events, fewer));
        }
        for (List<Event> fewer : Simulation.shorter(events)) {
            if (!fewer.isEmpty()) {
                all.add(new Scenario(schedule, setup, fewer, faults));
            }
        }
        for (String plain :
                List.of("tasks=1", "inFlight=1", "slow=false", "synchronous=true", "first=0", "method=POST")) {
            Setup simpler = ScenarioText.with(Setup.class, setup, plain);
            if (!simpler.equals(setup)) {
                all.add(new Scenario(schedule, simpler, events, faults));
            }
        }
        return all;
    }

    @Override
    public Scenario variant(int number) {
        SplittableRandom random = new SplittableRandom(schedule + number);
        List<Fault> moved = new ArrayList<>();
        for (Fault fault : faults) {
            int after = random.nextBoolean() ? fault.after() : random.nextInt(fault.after() + 6);
            moved.add(new Fault(after, fault.kind(), fault.choice()));
        }
        return number == 0 ? this : new Scenario(random.nextInt(1_000_000), setup, events, moved);
    }

    @Override
    public String toString() {
        return ScenarioText.of(schedule, setup, events, faults);
    }

    static Scenario parse(String text) {
        return new Scenario(
                ScenarioText.schedule(text),
                ScenarioText.lines(text, Setup.class).get(0),
                ScenarioText.lines(text, Event.class),
                ScenarioText.lines(text, Fault.class));
    }
}
