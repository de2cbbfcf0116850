package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.ScenarioText;
import io.effectivelyonce.sink.simulation.Simulated;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.Simulation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * All that determines a run. Its text can be read back.
 *
 * <p>The runs leave out further unique columns, the two losses in a failover that no task can notice, and the loss of
 * an established row of offsets. If they miss a planted mistake, make its circumstances more frequent in
 * {@link #opening}.
 *
 * @param schedule the seed for the order of threads and for the length of each step
 */
record Scenario(long schedule, Setup setup, List<Event> events, List<Fault> faults) implements Simulated<Scenario> {
    static final int PARENT = 100;

    private static final List<String> PLAIN_SETTINGS =
            List.of("tasks=1", "writers=1", "writers=2", "linger=0", "slow=false", "first=0", "renames=false");

    /** One of this many seeds gives a run with holds. */
    private static final int SEEDS_FOR_HOLDS = 5;

    static Scenario random(long seed) {
        Scenario scenario = withoutOverdrafts(seed);
        SplittableRandom random = new SplittableRandom(~seed);
        if (scenario.setup.mode() == Setup.Mode.STATEMENTS && random.nextBoolean()) {
            scenario = scenario.replacing(Event.Kind.VALID, Event.Kind.MAY_OVERDRAW, random.nextLong());
        }
        if (scenario.setup.mode() == Setup.Mode.VERSIONS && random.nextBoolean()) {
            scenario = scenario.withTyingDeletions();
        }
        return scenario.setup.holds()
                ? scenario.replacing(Event.Kind.WRONG_TYPE, Event.Kind.MALFORMED, random.nextLong())
                : scenario;
    }

    /** The bits of the choice select the events by their number, so that an event's duplicates stay equal to it. */
    private Scenario replacing(Event.Kind kind, Event.Kind replacement, long choice) {
        List<Event> changed = events.stream()
                .map(event -> event.kind() == kind && (choice >> event.n() & 1) == 1 ? event.as(replacement) : event)
                .toList();
        return new Scenario(schedule, setup, changed, faults);
    }

    /** Turns each event with an even number into a deletion if it directly follows an update of its row. */
    private Scenario withTyingDeletions() {
        List<Event> changed = events.stream()
                .map(event -> event.n() % 2 == 0 && event.key() != PARENT && followsUpdate(event)
                        ? event.as(Event.Kind.TYING_DELETION)
                        : event)
                .toList();
        return new Scenario(schedule, setup, changed, faults);
    }

    private boolean followsUpdate(Event event) {
        return event.kind() == Event.Kind.VALID
                && events.stream()
                        .anyMatch(other -> other.n() == event.n() - 1
                                && other.key() == event.key()
                                && other.kind() == Event.Kind.VALID);
    }

    private static Scenario withoutOverdrafts(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        if (seed % SEEDS_FOR_HOLDS == 0) {
            return random(random, Setup.withHolds(random), false);
        }
        boolean handover = random.nextInt(8) == 0;
        return random(random, handover ? Setup.forHandover(random) : Setup.random(random), handover);
    }

    private static Scenario random(SplittableRandom random, Setup setup, boolean handover) {
        List<Event> events = events(random, setup, handover ? 3 : random.nextInt(1, 4));
        List<Fault> faults = new ArrayList<>(opening(random, setup, handover, events.size()));
        faults.addAll(faults(random, setup, events.size()));
        if (setup.holds()) {
            addRepairs(random, faults, events.size());
        }
        long schedule = random.nextLong();
        if (setup.holds() && random.nextInt(20) == 0) {
            // Only a healthy run shows what the option costs.
            return new Scenario(
                    schedule, setup, events.stream().map(Event::corrected).toList(), List.of());
        }
        if (setup.offsets() && random.nextInt(4) == 0) {
            // mostly first, so that the other faults meet the loop that commits each event
            int at = Math.min(faults.size(), random.nextInt(4) / 3);
            faults.add(at, new Fault(0, Fault.Kind.TRIGGER, 0));
            if (random.nextInt(3) == 0) {
                // The server crashes while a slow loop has commits that are not flushed yet.
                faults.add(at + 1, new Fault(random.nextInt(20), Fault.Kind.SLOW_SERVER, 10));
                faults.add(at + 2, new Fault(random.nextInt(12), Fault.Kind.OUTAGE, random.nextInt(8)));
            }
        }
        return new Scenario(schedule, setup, events, faults);
    }

    private static List<Event> events(SplittableRandom random, Setup setup, int partitions) {
        int keys = random.nextInt(partitions, setup.holds() ? 5 : 9);
        Set<Event.Kind> kinds = EnumSet.complementOf(
                EnumSet.of(Event.Kind.MAY_OVERDRAW, Event.Kind.MALFORMED, Event.Kind.TYING_DELETION));
        List<Event.Kind> odd = someOf(random, setup.holds() ? 2 : 3, kinds.toArray(Event.Kind[]::new));
        odd.removeIf(kind -> !occurs(kind, setup));
        boolean parents = random.nextInt(4) == 0;
        List<Event> events = new ArrayList<>();
        for (int n = 1; n <= setup.begin(); n++) {
            events.add(Event.valid(n, 0));
        }
        for (int left = random.nextInt(2, 25); left > 0; left--) {
            int n = events.size() + 1;
            int key = random.nextInt(keys);
            if (setup.mode() != Setup.Mode.OVERWRITES && events.size() > setup.begin() && random.nextInt(10) == 0) {
                events.add(events.get(random.nextInt(setup.begin(), events.size())));
            } else if (parents && setup.mode() != Setup.Mode.STATEMENTS && random.nextInt(15) == 0) {
                events.add(Event.valid(n, PARENT));
            } else {
                boolean isOdd = !odd.isEmpty() && random.nextInt(4) == 0;
                Event.Kind kind = isOdd ? odd.get(random.nextInt(odd.size())) : Event.Kind.VALID;
                int parent = parents && !isOdd && random.nextInt(3) == 0 ? PARENT : 0;
                int age = setup.retention()
                        ? Math.min(Setup.RETENTION_DAYS + 1, random.nextInt(Setup.RETENTION_DAYS + 4))
                        : 0;
                events.add(new Event(n, key % partitions, key, kind, parent, age));
            }
        }
        return events;
    }

    private static boolean occurs(Event.Kind kind, Setup setup) {
        return switch (kind) {
            case DELETION -> setup.mode() == Setup.Mode.VERSIONS;
            case FILTERED -> setup.mode() != Setup.Mode.VERSIONS;
            case UNREADABLE -> setup.tolerant() && setup.mode() != Setup.Mode.OVERWRITES;
            case WRONG_TYPE -> setup.tolerant();
            default -> true;
        };
    }

    /** Each run has few kinds of faults, so that rare combinations of them come often. */
    private static List<Fault> faults(SplittableRandom random, Setup setup, int events) {
        List<Fault.Kind> kinds = someOf(
                random, 6, EnumSet.range(Fault.Kind.CRASH, Fault.Kind.CLEANUP).toArray(Fault.Kind[]::new));
        kinds.add(setup.retention() ? Fault.Kind.CLEANUP : Fault.Kind.CRASH);
        kinds.add(random.nextBoolean() ? Fault.Kind.FAILOVER : Fault.Kind.REBALANCE);
        if (!setup.retention()) {
            kinds.remove(Fault.Kind.CLEANUP);
        }
        if (setup.mode() == Setup.Mode.OVERWRITES) {
            // only claims and versions protect against a task that was replaced
            kinds.removeAll(List.of(Fault.Kind.FROZEN_WORKER, Fault.Kind.STUCK_TASK, Fault.Kind.LOST_PARTITIONS));
        }
        kinds.remove(Fault.Kind.SLOW_STANDBY);
        List<Fault> faults = new ArrayList<>();
        for (int left = random.nextInt(7); left > 0; left--) {
            Fault.Kind kind = kinds.get(random.nextInt(kinds.size()));
            faults.add(new Fault(random.nextInt(random.nextBoolean() ? 8 : 8 + 3 * events), kind, random.nextInt(12)));
            if (kind == Fault.Kind.REFUSING_TABLE) {
                // if it does so twice, with a gap just for the next records, it looks like one invalid record
                kinds.remove(kind);
            }
        }
        return faults;
    }

    /** Puts the steps of the producer and the operator among the faults, mostly so close that they overlap. */
    private static void addRepairs(SplittableRandom random, List<Fault> faults, int events) {
        List<Fault.Kind> kinds = new ArrayList<>(EnumSet.range(Fault.Kind.MORE_EVENTS, Fault.Kind.DISMISSAL));
        kinds.addAll(List.of(Fault.Kind.MORE_EVENTS, Fault.Kind.REPLAY));
        for (int left = random.nextInt(7); left > 0; left--) {
            int at = random.nextInt(faults.size() + 1);
            Fault.Kind kind = kinds.get(random.nextInt(kinds.size()));
            faults.add(at, new Fault(random.nextInt(8 + 4 * events), kind, random.nextInt(12)));
            if (random.nextBoolean()) {
                faults.add(at + 1, new Fault(random.nextInt(12), Fault.Kind.MORE_EVENTS, random.nextInt(4)));
            }
        }
    }

    /**
     * Some runs begin with faults that matter only together and in few setups, because chance alone would seldom
     * combine them.
     */
    private static List<Fault> opening(SplittableRandom random, Setup setup, boolean handover, int events) {
        if (handover || setup.standby()) {
            Fault.Kind lasting = setup.standby() ? Fault.Kind.SLOW_STANDBY : Fault.Kind.SLOW_SERVER;
            // The choices 0 and 2 take one of its two partitions from the first task, in a cooperative rebalance.
            int rebalance = handover ? 2 * random.nextInt(2) : random.nextInt(12);
            return List.of(
                    new Fault(random.nextInt(8), lasting, random.nextInt(10, 12)),
                    new Fault(0, Fault.Kind.REBALANCE, rebalance));
        }
        if (setup.holds() && !setup.offsets() && random.nextBoolean()) {
            // Without counter rows, the row of a replaced task can appear after its successor has read the holds.
            return List.of(new Fault(random.nextInt(10, 40), Fault.Kind.FROZEN_WORKER, random.nextInt(2, 6)));
        }
        if (setup.holds() && setup.tasks() == 2 && random.nextInt(3) == 0) {
            // A running task gets the next events of a key that another task has held.
            return List.of(
                    new Fault(random.nextInt(60, 120), Fault.Kind.REBALANCE, random.nextInt(12)),
                    new Fault(random.nextInt(20), Fault.Kind.MORE_EVENTS, 11));
        }
        if (setup.begin() > 0 && random.nextBoolean()) {
            // The choice 0 replays the first partition from its beginning.
            return List.of(new Fault(random.nextInt(8 + 3 * events), Fault.Kind.REPLAY, 0));
        }
        if (setup.retention() && random.nextBoolean()) {
            // Dead letters stay pending for two seconds, and the failover loses only the last commit.
            return List.of(
                    new Fault(0, Fault.Kind.REFUSED_DEAD_LETTERS, 10),
                    new Fault(random.nextInt(12, 20 + 4 * events), Fault.Kind.FAILOVER, random.nextInt(2)));
        }
        return List.of();
    }

    private static <T> List<T> someOf(SplittableRandom random, int oneIn, T[] all) {
        List<T> some = new ArrayList<>(List.of(all));
        some.removeIf(each -> random.nextInt(oneIn) > 0);
        return some;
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
                all.add(new Scenario(schedule, setup, inOrder(fewer), faults));
            }
        }
        for (String plain : PLAIN_SETTINGS) {
            Setup simpler = ScenarioText.with(Setup.class, setup, plain);
            if (!simpler.equals(setup) && simpler.writers() <= setup.writers()) {
                all.add(new Scenario(schedule, simpler, events, faults));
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

    @Override
    public String toString() {
        return ScenarioText.of(schedule, setup, events, faults);
    }

    /** Reads what {@link #toString} writes, and ignores other lines. */
    static Scenario parse(String text) {
        return new Scenario(
                ScenarioText.schedule(text),
                ScenarioText.lines(text, Setup.class).get(0),
                ScenarioText.lines(text, Event.class),
                ScenarioText.lines(text, Fault.class));
    }
}
