package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks the records whose document in the index has a higher version. Such a record is correct only if a newer record
 * explains that version, because a manual edit also increases it.
 */
final class SupersededRecords {
    private static final int MAX_DOCUMENTS = 100_000;

    /** A superseded record that is not counted yet, because its newer record is still sought. */
    private record Held(RecordPosition position, long version, boolean deletes, String why) {}

    private final Sink sink;
    private final Tally tally;
    /** The newest superseded record of each document, for as long as no newer record of that document has been seen. */
    private final Map<Set<Object>, Held> held = new LinkedHashMap<>();
    /** True if the search has found the newer record of any document. */
    private boolean isAnyExplained;

    SupersededRecords(Sink sink, Tally tally) {
        this.sink = sink;
        this.tally = tally;
    }

    /**
     * Must be called for every record of the period. Returns true if the record is superseded, in which case this class
     * counts it.
     */
    boolean intercept(Assessment record) {
        boolean superseded = record.hasNewerDocument();
        if (superseded || !held.isEmpty()) {
            Optional<WriteSet> writes = sink.records().writeSet(record.recordToWrite());
            writes.ifPresent(this::release);
            if (superseded) {
                hold(record, writes.orElseThrow());
            }
        }
        return superseded;
    }

    private void hold(Assessment record, WriteSet writes) {
        if (held.containsKey(writes.touches())) {
            tally.add(Grade.CORRECT, RecordState.SUPERSEDED, 1);
        } else if (held.size() < MAX_DOCUMENTS) {
            held.put(
                    writes.touches(),
                    new Held(record.position(), writes.version().orElseThrow(), writes.deletes(), record.why()));
        } else {
            tally.add(Grade.PENDING, RecordState.SUPERSEDED, 1);
        }
    }

    /**
     * Counts the held record of the same document as correct if this write is newer or deletes its version, and returns
     * whether it did.
     */
    private boolean release(WriteSet newer) {
        Held older = held.get(newer.touches());
        long version = newer.version().orElse(Long.MIN_VALUE);
        if (older != null
                && (older.version() < version || (older.version() == version && newer.deletes() && !older.deletes()))) {
            held.remove(newer.touches());
            tally.add(Grade.CORRECT, RecordState.SUPERSEDED, 1);
            return true;
        }
        return false;
    }

    /**
     * Searches for the newer records, first among those that have arrived during the check, and then in the period,
     * where they may precede a late event. Older records are read only if the result of the run depends on them.
     *
     * @param hasEffect whether the sink has applied any record of the period
     */
    void finish(List<OffsetRange> period, boolean hasEffect) {
        if (held.isEmpty()) {
            return;
        }
        Map<TopicPartition, Long> read = OffsetRange.ends(period);
        search(sink.ranges().stream()
                .map(now -> now.notBefore(read.getOrDefault(now.partition(), 0L)))
                .toList());

        search(period);
        // A version that is an offset must have a newer record in what was searched, so the held records are wrong.
        // Any other version may also come from a record before the period, or from the index's first load.
        // With key.ignore alone, each record has a separate document, so a higher version holds back no later record.
        if (sink.traits().hasOffsetsAsVersions() && sink.settings().has("version.from")) {
            held.values().forEach(each -> tally.add(Grade.WRONG, RecordState.SUPERSEDED, 1, example(each)));
            return;
        }
        if (!hasEffect && !isAnyExplained) {
            Map<TopicPartition, Long> starts = OffsetRange.starts(period);
            search(sink.ranges().stream()
                    .map(all -> all.before(starts.getOrDefault(all.partition(), 0L)))
                    .toList());
        }
        if (!held.isEmpty()) {
            tally.add(Grade.PENDING, RecordState.SUPERSEDED, held.size());
            tally.leaveOut("documents that are newer than their records of the period, after a late event or an edit");
        }
    }

    private void search(List<OffsetRange> ranges) {
        sink.reader().readWhile(held.isEmpty() ? List.of() : ranges, batch -> {
            batch.forEach(
                    record -> sink.records().writeSet(record).ifPresent(newer -> isAnyExplained |= release(newer)));
            return !held.isEmpty();
        });
    }

    private Example example(Held record) {
        String why = record.why()
                + ", and no newer record writes it: the document was edited, or its key has moved to lower offsets";
        String first = "read the document in the index, and compare it with what preview prints"
                + ReusedOffsets.PRECAUTION_FOR_COPY;
        String preview = PrintedCommand.of("preview", sink.name())
                .with("--record", record.position())
                .toString();
        return new Example(record.position().toString(), "", why, first, preview);
    }
}
