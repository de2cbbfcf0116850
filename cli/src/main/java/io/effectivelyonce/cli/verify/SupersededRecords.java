package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.verify.Tally.Outcome;
import io.effectivelyonce.cli.verify.Tally.Standing;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counts a record whose document is newer as correct only if a newer record of that document exists, because an edit raises the version too. */
final class SupersededRecords {
    private static final int MOST_DOCUMENTS = 100_000;

    private record Held(RecordPosition position, long version, String why) {}

    private final Sink sink;
    private final Tally tally;
    /** The newest record of each document, while no newer one is known. */
    private final Map<Set<Object>, Held> held = new LinkedHashMap<>();

    SupersededRecords(Sink sink, Tally tally) {
        this.sink = sink;
        this.tally = tally;
    }

    /** Must see every record. Returns whether this class counts it. */
    boolean take(RecordEvidence record) {
        boolean superseded = record.hasNewerDocument();
        if (superseded || !held.isEmpty()) {
            Optional<WriteSet> writes = sink.records().writeSet(record.corrected());
            writes.ifPresent(this::release);
            if (superseded) {
                hold(record, writes.orElseThrow());
            }
        }
        return superseded;
    }

    private void hold(RecordEvidence record, WriteSet writes) {
        if (held.containsKey(writes.touches())) {
            tally.add(outcome(Standing.CORRECT), 1);
        } else if (held.size() < MOST_DOCUMENTS) {
            held.put(
                    writes.touches(),
                    new Held(record.position(), writes.version().orElseThrow(), record.why()));
        } else {
            tally.add(outcome(Standing.PENDING), 1);
        }
    }

    private void release(WriteSet newer) {
        Held older = held.get(newer.touches());
        if (older != null && older.version() < newer.version().orElseThrow()) {
            held.remove(newer.touches());
            tally.add(outcome(Standing.CORRECT), 1);
        }
    }

    /** Looks for the newer records among those that have arrived meanwhile, and then in the period, where a late event follows them. */
    void settle(List<OffsetRange> period) {
        if (held.isEmpty()) {
            return;
        }
        search(sink.ranges().stream()
                .map(now -> now.notBefore(period.stream()
                        .filter(read -> read.partition().equals(now.partition()))
                        .mapToLong(OffsetRange::until)
                        .max()
                        .orElse(0)))
                .toList());
        search(period);
        // any other kind of version may come from a record before the period, or from the first load of the index
        if (sink.option("version.from").equals("offset")) {
            held.values().forEach(each -> tally.add(outcome(Standing.WRONG), 1, () -> example(each)));
        } else if (!held.isEmpty()) {
            tally.add(outcome(Standing.PENDING), held.size());
            tally.leaveOut("documents that are newer than their records of the period, after a late event or an edit");
        }
    }

    private void search(List<OffsetRange> ranges) {
        sink.reader().readWhile(held.isEmpty() ? List.of() : ranges, batch -> {
            batch.forEach(record -> sink.records().writeSet(record).ifPresent(this::release));
            return !held.isEmpty();
        });
    }

    private Tally.Example example(Held record) {
        return new Tally.Example(
                record.position().toString(),
                Optional.empty(),
                record.why()
                        + ", and no newer record writes it: the document was edited, or its key has moved to lower offsets",
                Optional.of("read the document in the index, and compare it with what the next command prints"),
                "effectively-once preview " + sink.name() + " --record " + record.position(),
                Map.of());
    }

    private static Outcome outcome(Standing standing) {
        return new Outcome(standing, RecordState.SUPERSEDED, "superseded");
    }
}
