package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.evidence.WrittenContents;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.inspect.RowVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Finds records that follow their key's delete in the same partition, are stale compared with that delete, and don't
 * duplicate an earlier record. Such a record is either out of order, or recreates its key with restarted versions. The
 * sink drops it in both cases, and only the operator can distinguish them.
 *
 * <p>The delete may be much older than the period, and reading whole topics is slow. So {@link #add} only collects the
 * suspect rows, and {@link #finish} reads the history of those rows if there are any. "Row" also covers documents.
 */
final class RecreatedKeyCheck {
    private static final int MAX_REMEMBERED_ROWS = 200_000;
    private static final int ROWS_PER_LOOKUP = 500;
    private static final int MAX_NAMED = 10;
    private static final int BYTES_OF_EVENT = 300;

    private record RowInPartition(TopicPartition partition, long rowHash) {}

    private record Newest(long version, boolean deletes) {}

    private record Dropped(ConsumerRecord<byte[], byte[]> raw, long version, Delete delete) {}

    private record Delete(RecordPosition position, long version) {}

    private record Event(Optional<String> id, WrittenContents contents) {}

    private record Unconfirmed(VersionedWrite write, SinkRecord record) {}

    private final Verification run;
    private final Sink sink;
    private final SinkEvidence evidence;

    /** The newest change of each row in the period so far. */
    private final Map<Long, Newest> newest = new LinkedHashMap<>();

    /** The rows that are written after a delete within the period. */
    private final Set<Long> writtenAfterDelete = new HashSet<>();

    /** The version of each write that is stale in the target, by row, until a newer record explains that. */
    private final Map<Long, Long> unexplained = new HashMap<>();

    /** The last write of each row in a database, where only the row's version shows whether it was stale. */
    private final Map<Long, Unconfirmed> awaitingLookup = new HashMap<>();

    private boolean hasUnreadableRows;

    private RecreatedKeyCheck(Verification run, Sink sink, SinkEvidence evidence) {
        this.run = run;
        this.sink = sink;
        this.evidence = evidence;
    }

    static Optional<RecreatedKeyCheck> of(Verification run, Sink sink, SinkEvidence evidence) {
        return sink.traits().deletes()
                        && sink.traits().hasVersions()
                        && !sink.traits().hasOffsetsAsVersions()
                ? Optional.of(new RecreatedKeyCheck(run, sink, evidence))
                : Optional.empty();
    }

    /** Must be called for every record of the period, in the order of each partition. */
    void add(Assessment record) {
        sink.records().versionedWrite(record.raw()).ifPresent(write -> add(record, write));
    }

    private void add(Assessment record, VersionedWrite write) {
        explain(write);
        Newest known = newest.get(write.rowHash());
        if (known != null && known.version() > write.supersedesUpTo()) {
            if (known.deletes() && !write.deletes()) {
                writtenAfterDelete.add(write.rowHash());
            }
            return;
        }
        newest.put(write.rowHash(), new Newest(write.version(), write.deletes()));
        if (newest.size() > MAX_REMEMBERED_ROWS) {
            newest.remove(newest.keySet().iterator().next());
        }
        if (write.deletes()) {
            return;
        }
        if (record.hasNewerDocument()) {
            unexplained.put(write.rowHash(), write.version());
        } else if (sink.inspector().hasVersionedRows() && !hasUnreadableRows) {
            awaitingLookup.put(
                    write.rowHash(),
                    new Unconfirmed(write, sink.records().decode(record.raw()).orElseThrow()));
        }
        if (awaitingLookup.size() == ROWS_PER_LOOKUP) {
            lookUpRows();
        }
    }

    private void explain(VersionedWrite later) {
        unexplained.computeIfPresent(
                later.rowHash(), (row, version) -> version <= later.supersedesUpTo() ? null : version);
        awaitingLookup.computeIfPresent(
                later.rowHash(), (row, last) -> last.write().version() <= later.supersedesUpTo() ? null : last);
    }

    private void lookUpRows() {
        List<Unconfirmed> writes = List.copyOf(awaitingLookup.values());
        awaitingLookup.clear();
        try {
            List<RowVersion> rows = sink.inspector()
                    .rowVersions(writes.stream().map(Unconfirmed::record).toList());
            for (int i = 0; i < rows.size(); i++) {
                if (rows.get(i) instanceof RowVersion.Higher) {
                    unexplained.put(
                            writes.get(i).write().rowHash(),
                            writes.get(i).write().version());
                }
            }
        } catch (ConnectException e) {
            // A principal that may read only the claims can still check everything else.
            hasUnreadableRows = true;
        }
    }

    /** Adds the result to the tally. Must be called after the last {@link #add}. */
    void finish(List<OffsetRange> period, Tally tally) {
        lookUpRows();
        if (hasUnreadableRows) {
            tally.leaveOut("the versions of its rows, which could not be read");
        }
        if (!unexplained.isEmpty()) {
            // The sink has kept writing since the period ended.
            Map<TopicPartition, Long> ends = OffsetRange.ends(period);
            read(
                    sink.ranges().stream()
                            .map(all -> all.notBefore(ends.getOrDefault(all.partition(), 0L)))
                            .toList(),
                    (raw, write) -> explain(write));
        }
        Set<Long> suspects = new HashSet<>(writtenAfterDelete);
        suspects.addAll(unexplained.keySet());
        if (!suspects.isEmpty()) {
            report(droppedAfterDelete(suspects, period), tally);
        }
    }

    /** Reads the whole topics, and returns the period's records of these rows that a delete has made stale. */
    private List<Dropped> droppedAfterDelete(Set<Long> rows, List<OffsetRange> period) {
        MemoryLimit memory = new MemoryLimit("the records of keys that may have been deleted", "use a later --since");
        Map<RowInPartition, Delete> deletes = new HashMap<>();
        Map<Long, List<Event>> eventsByRowAndVersion = new HashMap<>();
        List<Dropped> dropped = new ArrayList<>();
        read(sink.ranges(), (raw, write) -> {
            if (!rows.contains(write.rowHash())) {
                return;
            }
            RecordPosition position = RecordPosition.of(raw);
            RowInPartition row = new RowInPartition(position.partition(), write.rowHash());
            if (write.deletes()) {
                deletes.merge(
                        row,
                        new Delete(position, write.version()),
                        (old, next) -> next.version() > old.version() ? next : old);
                return;
            }
            Event event = new Event(producersId(raw), WrittenContents.of(raw, write));
            List<Event> earlier =
                    eventsByRowAndVersion.computeIfAbsent(write.rowAndVersionHash(), first -> new ArrayList<>(1));
            if (earlier.stream()
                    .anyMatch(each ->
                            each.id().equals(event.id()) && each.contents().matches(event.contents()))) {
                return;
            }
            earlier.add(event);
            memory.add(BYTES_OF_EVENT);
            Delete delete = deletes.get(row);
            if (delete != null
                    && write.version() <= delete.version()
                    && period.stream().anyMatch(range -> range.contains(position))
                    && !run.acknowledgedFalls.contains(position)) {
                memory.add(Math.max(0, raw.serializedValueSize()));
                dropped.add(new Dropped(raw, write.version(), delete));
            }
        });
        return dropped.stream().filter(this::wasDroppedSilently).toList();
    }

    /** A duplicate has another offset, so an ID that is made of offsets can't show one. */
    private Optional<String> producersId(ConsumerRecord<byte[], byte[]> raw) {
        return sink.traits().comparesIds() && !sink.traits().hasOffsetsAsEventIds()
                ? sink.records().id(raw)
                : Optional.empty();
    }

    /** Excludes a record that has a dead letter, is still unread, or is in the index after all. */
    private boolean wasDroppedSilently(Dropped dropped) {
        Assessment record = evidence.assess(List.of(dropped.raw())).get(0);
        if (record.rejection().isPresent()
                || record.state() == RecordState.DISMISSED
                || !record.evidence().isCommittedPast()) {
            return false;
        }
        boolean tieIsWritten = dropped.version() == dropped.delete().version()
                && sink.settings().is("version.type", "external_gte");
        return sink.inspector().hasVersionedRows() || (record.hasNewerDocument() && !tieIsWritten);
    }

    private void read(List<OffsetRange> ranges, BiConsumer<ConsumerRecord<byte[], byte[]>, VersionedWrite> action) {
        sink.reader().read(ranges, batch -> {
            run.rate.acquire(batch.size());
            batch.forEach(raw -> sink.records().versionedWrite(raw).ifPresent(write -> action.accept(raw, write)));
        });
    }

    private void report(List<Dropped> dropped, Tally tally) {
        if (dropped.isEmpty()) {
            return;
        }
        PrintedCommand acknowledge = PrintedCommand.of("verify", sink.name());
        for (Dropped each : dropped.subList(0, Math.min(MAX_NAMED, dropped.size()))) {
            RecordPosition position = RecordPosition.of(each.raw());
            tally.addProblem("The record " + position + " has version " + each.version()
                    + ", and follows the delete of its key with version "
                    + each.delete().version() + " at " + each.delete().position());
            acknowledge = acknowledge.with("--acknowledge", position);
        }
        tally.addProblem(
                "The sink has dropped " + dropped.size() + (dropped.size() == 1 ? " such record" : " such records")
                        + " as stale. If a key was created again, publish its current state with a new ID and a higher version"
                        + " than the delete's, and let the producer continue each key's versions. Then, or if the events were"
                        + " only late, acknowledge them: " + acknowledge);
    }
}
