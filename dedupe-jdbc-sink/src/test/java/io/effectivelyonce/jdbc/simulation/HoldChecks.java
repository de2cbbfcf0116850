package io.effectivelyonce.jdbc.simulation;

import static io.effectivelyonce.jdbc.simulation.Checks.require;

import io.effectivelyonce.jdbc.holds.HeldRow;
import io.effectivelyonce.jdbc.holds.HeldRow.State;
import io.effectivelyonce.jdbc.simulation.RunSink.Place;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The guarantees of {@code preserve.key.order=true}, except for the order itself, which {@link Checks} has. */
final class HoldChecks {
    private static final long BETWEEN_READS = 35 * MemoryDatabase.SECOND;

    private final Run run;
    private final Scenario scenario;
    private final Set<Place> inQueue = new HashSet<>();

    /** The keys that have had a head, even if it was released or lost since. */
    private final Set<Integer> everHeld = new HashSet<>();

    private int followerReports;
    private int reads;
    private int lookups;

    HoldChecks(Run run, Scenario scenario) {
        this.run = run;
        this.scenario = scenario;
    }

    /** Returns the committed rows that hold their key, with those of each key in their order. */
    List<HeldRow> open() {
        return MemoryHeldRows.among(run.database.rows()).stream()
                .filter(HeldRow::isOpen)
                .filter(row -> row.eventId()
                        .map(id -> run.database.get(MemorySession.Claim.of(id)))
                        .isEmpty())
                .toList();
    }

    /** Returns the first open row of each key. */
    List<HeldRow> firstRows() {
        Set<HeldKey> keys = new HashSet<>();
        return open().stream().filter(row -> keys.add(row.key())).toList();
    }

    boolean isHeld(Event event) {
        return open().stream().anyMatch(row -> run.sink.eventOf(row).n() == event.n());
    }

    boolean hasHadHead() {
        return !everHeld.isEmpty();
    }

    boolean hasDeadLetter(HeldRow row) {
        return inQueue.contains(Place.of(row));
    }

    void inQueue(Place place) {
        inQueue.add(place);
    }

    void followerReported(Event event) {
        run.history.note("queue", "gets a follower", event.n());
        require(everHeld.contains(event.key()), "a record follows no head", event);
        followerReports++;
    }

    void committing(Map<Object, Object> writes) {
        for (HeldRow row : MemoryHeldRows.among(writes)) {
            Event event = run.sink.eventOf(row);
            if (row.state() == State.REJECTED) {
                everHeld.add(event.key());
            }
            require(!row.reported() || hasDeadLetter(row), "a row is marked before its dead letter", event);
        }
    }

    void reading(List<HeldKey> keys) {
        reads += keys.isEmpty() ? 1 : 0;
        lookups += keys.size();
        for (HeldKey key : keys) {
            require(mayHaveHead(key), "a healthy key is looked up", key);
        }
    }

    private boolean mayHaveHead(HeldKey key) {
        return scenario.events().stream()
                .filter(run.checks::mayBeRejected)
                .anyMatch(event ->
                        HeldKey.of(event.record(0, scenario.setup().mode())).equals(Optional.of(key)));
    }

    /** What the sink has yet to do; empty if nothing. */
    Optional<String> unfinished() {
        return open().stream()
                .filter(row -> !hasDeadLetter(row))
                .findFirst()
                .map(row -> "a held record has no dead letter: " + run.sink.eventOf(row));
    }

    /** A writer reads the holds at its start and once for each assignment. Only faults cause further assignments. */
    void requireFewReads(int partitions) {
        if (scenario.faults().isEmpty() && !hasHadHead()) {
            int most = scenario.setup().writers() * (scenario.setup().tasks() + partitions);
            run.history.note("checks", "count the reads of a healthy sink", reads);
            require(reads <= most, "a healthy sink reads the holds again", reads, most);
        }
    }

    /** Only a task that knows of held records reads them again, and only its metrics can raise the alert. */
    void requireRenewedMetrics() {
        int before = reads;
        run.scheduler.await(() -> reads > before, open().isEmpty() ? 0 : BETWEEN_READS);
        require(open().isEmpty() || reads > before, "no task counts the held records", open());
    }

    /**
     * A replay reports no known follower again. And it tries the first record of each key, so if it applies nothing,
     * each held key has a head.
     */
    void requireNoNewsFrom(Runnable replay) {
        int reportsBefore = followerReports;
        int appliedBefore = run.checks.applied();
        int rowsBefore = MemoryHeldRows.among(run.database.rows()).size();
        replay.run();
        // A first replay holds the events of another sink, and the records that have become too old.
        int added = Math.max(0, MemoryHeldRows.among(run.database.rows()).size() - rowsBefore);
        if (run.checks.applied() == appliedBefore) {
            run.history.note("checks", "judge a replay without news", "");
            require(followerReports - reportsBefore <= added, "a replay reports a follower again");
            for (HeldRow row : firstRows()) {
                // A tombstone that deletes nothing leaves no claim, so only the CLI releases its row.
                Event event = run.sink.eventOf(row);
                require(
                        row.state() == State.REJECTED || !event.hasEffect(),
                        "a replay leaves a follower untried",
                        event);
            }
        }
    }

    /** A replay holds no repaired key again, unless nothing shows any more what has become of a record. */
    void requireNoneHeldAgain() {
        for (HeldRow row : firstRows()) {
            Event event = run.sink.eventOf(row);
            // A tombstone that deletes nothing is judged anew, and its row may come from a later record.
            require(run.checks.mayBeTooOld(event) || !event.hasEffect(), "a replay holds a repaired key again", event);
        }
    }

    void requireNoneHeld() {
        require(open().isEmpty(), "a key stays held without an open dead letter", open());
    }

    /** The writers must know the assignments and the keys of this work already. */
    void requireNoStatementIn(Runnable work) {
        int lookupsBefore = lookups;
        int readsBefore = reads;
        work.run();
        require(lookups == lookupsBefore, "a key that was found free is looked up again");
        require(reads == readsBefore || hasHadHead(), "a healthy sink reads the holds again");
    }
}
