package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.jdbc.simulation.MemoryTable.Deleted;
import io.effectivelyonce.jdbc.simulation.MemoryTable.Row;
import io.effectivelyonce.jdbc.simulation.MemoryTable.Trail;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.apache.kafka.common.TopicPartition;

/**
 * The guarantees. They are checked at each commit, dead letter and failure of a task, and what remains when the run
 * ends.
 */
final class Checks {
    private final Run run;
    private final Setup setup;
    private final Map<Integer, Event> events = new TreeMap<>();
    private final Map<Integer, Long> firstDelivery = new HashMap<>();

    /** Those whose commit the sink may rely on, even if it was lost afterwards. */
    private final BitSet everApplied = new BitSet();

    private final Map<Integer, Integer> highestVersion = new HashMap<>();

    /** What becomes true once the synchronous standby has the latest commits. */
    private final List<Runnable> whenSafe = new ArrayList<>();

    private final BitSet inQueue = new BitSet();
    private final BitSet waitedInVain = new BitSet();
    private final Set<Object> lost = new HashSet<>();

    /** The partitions whose rows may keep older values. */
    private final BitSet toReplay = new BitSet();

    private LocalDate latestCutoff = LocalDate.MIN;
    private boolean mayFail;

    Checks(Run run, Scenario scenario) {
        this.run = run;
        this.setup = scenario.setup();
        scenario.events().stream().filter(Event::hasEffect).forEach(event -> events.put(event.n(), event));
        // if these are the first, the table seems to refuse all rows
        mayFail = events.values().stream()
                        .filter(event -> event.kind() == Event.Kind.NO_PARTITION)
                        .count()
                > 1;
    }

    static void require(boolean holds, String guarantee, Object... details) {
        if (!holds) {
            throw new AssertionError(guarantee + ": " + Arrays.toString(details));
        }
    }

    void delivered(Event event) {
        firstDelivery.putIfAbsent(event.n(), run.scheduler.now());
    }

    void lacksParent(int n) {
        if (run.scheduler.now() - firstDelivery.getOrDefault(n, 0L) >= Setup.PARENT_WAIT.toNanos() * 3 / 4) {
            waitedInVain.set(n);
        }
    }

    private boolean isOfAnotherSink(Event event) {
        return event.n() <= setup.begin();
    }

    boolean mayBeTooOld(Event event) {
        return isOfAnotherSink(event) || event.day().isBefore(latestCutoff);
    }

    boolean mayBeRejected(Event event) {
        return event.isInvalid()
                || waitedInVain.get(event.n())
                || mayBeTooOld(event)
                || (event.kind() == Event.Kind.FILTERED && setup.checksTombstones());
    }

    /** Expects the effect of an event that the scenario lacks. */
    void expect(Event event) {
        events.put(event.n(), event);
    }

    void rejected(Event event, Throwable error) {
        require(mayBeRejected(event), "a valid event is rejected", event, error.getMessage());
    }

    /** How many events have been applied. */
    int applied() {
        return everApplied.cardinality();
    }

    void inQueue(Event event) {
        inQueue.set(event.n());
    }

    void lost(List<Object> keys) {
        lost.addAll(keys);
        whenSafe.clear();
    }

    /**
     * Without claims or versions, a task writes records again that the offsets table has passed. If a failover loses
     * some of that, only this task can notice it, and only while it keeps the partition. The runbook says so.
     */
    void begunAnew(int number) {
        if (setup.mode() == Setup.Mode.OVERWRITES
                && lost.contains(new TopicPartition(Event.TOPIC + " (read again)", number))) {
            toReplay.set(number);
        }
    }

    /** A fault has come that may stop a task. */
    void allowFailure() {
        mayFail = true;
    }

    void taskFailed(Throwable error) {
        require(
                mayFail || (!setup.tolerant() && events.values().stream().anyMatch(this::mayBeRejected)),
                "a task fails without a reason",
                error.getMessage());
    }

    /**
     * Without claims, the next owner of a partition can't tell such a commit from its own, so that an old value could
     * win.
     */
    void sendingCommit(Map<Object, Object> writes, IntPredicate hasPartition) {
        if (setup.mode().claims()) {
            return;
        }
        writes.forEach((key, value) -> {
            if (key instanceof Row && value instanceof Integer n) {
                Event event = events.get(n);
                require(
                        hasPartition.test(event.partition()),
                        "a task commits for a partition that it has closed",
                        event);
            }
        });
    }

    void committing(Map<Object, Object> writes) {
        require(!writes.containsKey(MemoryTable.WRONG_PLAN), "a batch is committed by an outdated plan");
        Set<Integer> claimed = new TreeSet<>();
        Set<Integer> applied = new TreeSet<>();
        writes.forEach((key, value) -> {
            if (key instanceof Trail row) {
                List<Integer> trail = MemoryTable.trail(value);
                for (int at = MemoryTable.trail(run.database.get(key)).size(); at < trail.size(); at++) {
                    checkWrite(events.get(trail.get(at)), trail.subList(0, at));
                    if (writes.containsKey(new MemoryTable.Declined(trail.get(at)))) {
                        checkDecline(events.get(trail.get(at)), trail.subList(0, at));
                    }
                    applied.add(trail.get(at));
                    written(row.id(), trail.get(at));
                }
            } else if (key instanceof Deleted row) {
                written(row.id(), deletionWith((Integer) value));
            } else if (key instanceof MemorySession.Claim claim && value != null) {
                if (!writes.containsKey(new Operator.Dismissed(claim.n()))) {
                    claimed.add(claim.n());
                }
            } else if (value instanceof LocalDate cutoff && cutoff.isAfter(latestCutoff)) {
                latestCutoff = cutoff;
            }
        });
        whenSafe.add(() -> applied.forEach(everApplied::set));
        require(!setup.mode().claims() || claimed.equals(applied), "claims and effects differ", claimed, applied);
    }

    /** Returns the number of the deletion that has this version. */
    private int deletionWith(int version) {
        Event next = events.get(version + 1);
        return next != null && next.kind() == Event.Kind.TYING_DELETION ? next.n() : version;
    }

    private void written(int key, int version) {
        whenSafe.add(() -> highestVersion.merge(key, version, Math::max));
    }

    /** The sink may rely on all commits so far. */
    void safe() {
        whenSafe.forEach(Runnable::run);
        whenSafe.clear();
    }

    /** @param before the events that its row has had */
    private void checkWrite(Event event, List<Integer> before) {
        if (setup.mode() == Setup.Mode.VERSIONS) {
            int floor =
                    Math.max(before.isEmpty() ? 0 : before.get(before.size() - 1), number(new Deleted(event.key())));
            require(event.n() > floor, "a version goes back", event, floor);
        } else if (setup.mode().claims()) {
            require(!before.contains(event.n()), "an event is applied twice", event);
            require(!isOfAnotherSink(event), "an event of another sink is applied", event);
            for (Event earlier : events.values()) {
                if (earlier.key() == event.key() && earlier.n() < event.n() && !before.contains(earlier.n())) {
                    require(mayBeOvertaken(earlier), "an event overtakes another", event, earlier);
                }
            }
            require(!isDismissed(event), "a dismissed event is applied", event);
        }
    }

    /**
     * The table itself refuses a wrong approval. A decline is decided before its own transaction, and in between only a
     * rejected event of its row can be applied.
     */
    private void checkDecline(Event event, List<Integer> before) {
        boolean mayHaveChanged = event.kind() == Event.Kind.MAY_OVERDRAW
                && events.values().stream()
                        .anyMatch(other -> other.key() == event.key() && mayBeOvertaken(other) && mayBeRejected(other));
        require(
                mayHaveChanged || MemoryTable.overdraws(event.amount(), before),
                "an event is declined without an overdraft",
                event,
                before);
    }

    private boolean mayBeOvertaken(Event event) {
        return setup.holds() ? needsNoEffect(event) : setup.tolerant() && mayBeRejected(event);
    }

    private boolean isDismissed(Event event) {
        return run.database.get(new Operator.Dismissed(event.n())) != null;
    }

    private boolean needsNoEffect(Event event) {
        return !event.hasEffect() || isOfAnotherSink(event) || isDismissed(event);
    }

    /** Whether nobody has to write the event any more. */
    boolean isClosed(Event event) {
        return needsNoEffect(event) || isInDatabase(event);
    }

    private int number(Object key) {
        return run.database.get(key) instanceof Integer n ? n : 0;
    }

    /** A copy of the event in the dead letter queue counts too. */
    boolean hasOutcome(Event event) {
        boolean stale = setup.mode() == Setup.Mode.VERSIONS && highestVersion.getOrDefault(event.key(), 0) >= event.n();
        return !event.hasEffect() || everApplied.get(event.n()) || inQueue.get(event.n()) || stale;
    }

    /** What the sink has yet to do; empty if nothing. */
    Optional<String> unfinished() {
        for (Event event : events.values()) {
            boolean awaitsRepair = setup.holds() ? run.holds.isHeld(event) : inQueue.get(event.n());
            if (!isClosed(event) && !awaitsRepair) {
                return Optional.of("an event is lost or never written: " + event);
            }
        }
        return Optional.empty();
    }

    private boolean isInDatabase(Event event) {
        if (setup.mode().claims()) {
            return MemoryTable.trail(run.database.get(new Trail(event.key()))).contains(event.n());
        }
        if (toReplay.get(event.partition())) {
            return everApplied.get(event.n());
        }
        int row = number(new Row(event.key()));
        return (row == 0 ? deletionWith(number(new Deleted(event.key()))) : row) >= event.n();
    }
}
