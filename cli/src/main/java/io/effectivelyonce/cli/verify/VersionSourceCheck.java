package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Finds the updates that table mode has dropped after a change of {@code version.from}. They have claims like any
 * applied event, but their rows have a higher version that no record in Kafka explains.
 *
 * <p>The check can't detect an update whose new version equals the row's old version, or a change of the option that
 * Kafka has compacted out of the config topic.
 */
final class VersionSourceCheck {
    private static final String OPTION = "version.from";
    private static final String GUIDE = "docs/guides/changes.md#change-the-version";
    private static final int ROWS_PER_LOOKUP = 100;
    private static final int MAX_ROWS = 100_000;

    private record Change(RecordPosition position, long timestamp, long version, SinkRecord record) {}

    private record NewerRow(RecordPosition staleRecord, long version) {}

    private final Sink sink;
    /** The time at which the option got today's value. */
    private final Instant changed;

    /** The change with the highest version for each row that is yet to be looked up. */
    private final Map<Set<Object>, Change> unchecked = new LinkedHashMap<>();

    /** The rows whose version is higher than that of any record that has been seen for them. */
    private final Map<Set<Object>, NewerRow> unexplained = new LinkedHashMap<>();

    /** The first record since the change whose row has lost its version, so that a drop would no longer show. */
    private Optional<RecordPosition> beforeClearing = Optional.empty();

    /** False once rows could not be read, or too many are unexplained. No more records are added then. */
    private boolean isComplete = true;

    private VersionSourceCheck(Sink sink, Instant changed) {
        this.sink = sink;
        this.changed = changed;
    }

    /**
     * Returns a check if the option is known to have changed. An index needs none, because its sink refuses the change.
     */
    static Optional<VersionSourceCheck> of(Sink sink, SinkEvidence evidence) {
        String today = sink.connector().config().getOrDefault(OPTION, "");
        return sink.option("version.column").isEmpty()
                ? Optional.empty()
                : evidence.lastReplaced(OPTION, today).map(changed -> new VersionSourceCheck(sink, changed));
    }

    /** Must be called for every record of the period. */
    void add(Assessment record) {
        if (!isComplete
                || record.rejection().isPresent()
                || !(record.isClaimed() || record.evidence().isCommittedPast())) {
            return;
        }
        ConsumerRecord<byte[], byte[]> raw = record.recordToWrite();
        sink.records()
                .writeSet(raw)
                .ifPresent(write -> unchecked.merge(
                        write.touches(),
                        new Change(
                                record.position(),
                                raw.timestamp(),
                                write.version().orElseThrow(),
                                sink.records().decode(raw).orElseThrow()),
                        (one, other) -> other.version() > one.version() ? other : one));
        if (unchecked.size() == ROWS_PER_LOOKUP) {
            lookUpRows();
        }
    }

    private void lookUpRows() {
        try {
            Iterator<RowVersion> versions = sink.inspector()
                    .rowVersions(unchecked.values().stream().map(Change::record).toList())
                    .iterator();
            unchecked.forEach((row, change) -> compare(row, change, versions.next()));
            isComplete &= unexplained.size() <= MAX_ROWS;
        } catch (ConnectException e) {
            isComplete = false;
        }
        unchecked.clear();
    }

    private void compare(Set<Object> row, Change change, RowVersion stored) {
        if (stored instanceof RowVersion.Higher higher) {
            unexplained.put(row, new NewerRow(change.position(), higher.version()));
            return;
        }
        unexplained.remove(row);
        if (stored instanceof RowVersion.Cleared
                && change.timestamp() > changed.toEpochMilli()
                && beforeClearing.isEmpty()) {
            beforeClearing = Optional.of(change.position());
        }
    }

    /** Adds the result to the tally. Must be called after the last {@link #add}. */
    void finish(Instant since, Tally tally) {
        lookUpRows();
        removeExplained();
        String what = "whether updates were dropped after a change of " + OPTION;
        String change = "Its " + OPTION + " was changed at " + changed;
        if (!unexplained.isEmpty()) {
            tally.fail(
                    what,
                    change + ", and rows have a higher version than any of their records in Kafka, so their"
                            + " updates are dropped as stale. Found " + unexplained.size() + ", such as the row of "
                            + unexplained.values().iterator().next().staleRecord()
                            + ". Clear the versions and repair the rows as " + GUIDE + " says");
        } else if (beforeClearing.isPresent()) {
            tally.fail(
                    what,
                    change + ", and the versions were cleared only later, so updates such as " + beforeClearing.get()
                            + " may have been dropped. Repair the rows as " + GUIDE + " says");
        } else if (changed.isAfter(since)) {
            tally.fail(
                    what,
                    change + ", and the versions from before and after that can't be compared. If you have followed "
                            + GUIDE + ", begin after the change with --since " + changed);
        } else if (!isComplete) {
            tally.fail(
                    what,
                    change
                            + ", and the versions of its rows could not all be compared. Use a database user that may"
                            + " read the tables, and a period that changes at most " + MAX_ROWS + " rows");
        }
    }

    /** The topics are read after the rows, so they have the record that gave a row its version during the check. */
    private void removeExplained() {
        sink.reader().readWhile(unexplained.isEmpty() ? List.of() : sink.ranges(), batch -> {
            batch.forEach(raw -> sink.records().writeSet(raw).ifPresent(this::explain));
            return !unexplained.isEmpty();
        });
    }

    private void explain(WriteSet write) {
        NewerRow row = unexplained.get(write.touches());
        if (row != null && write.version().orElseThrow() >= row.version()) {
            unexplained.remove(write.touches());
        }
    }
}
