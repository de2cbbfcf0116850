package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SharedVersionComparison;
import io.effectivelyonce.cli.evidence.WrittenContents;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.inspect.RowVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Fails a period in which the sink has dropped every record as stale, unless those records repeat earlier ones. That is
 * what happens when the producer's versions have begun again, and the target gets no more updates.
 */
final class StalePeriodCheck {
    private static final int MOST_CHANGES = 100_000;
    private static final int ROWS_PER_LOOKUP = 100;

    private record Change(long rowHash, long version, WrittenContents contents) {}

    private final Sink sink;
    private final SharedVersionComparison versions;

    /**
     * The period's changes that may have been dropped as stale, by their {@link VersionedWrite#rowAndVersionHash}. A
     * claim doesn't show whether its record was written, so this may also hold applied records.
     */
    private final Map<Long, Change> possiblyStale = new HashMap<>();

    /** The records, by their rows' hashes, for which only the row's version can tell whether they were written. */
    private final Map<Long, SinkRecord> unchecked = new HashMap<>();

    /** The first offset of each partition whose record had no effect yet when it was looked up. */
    private final Map<TopicPartition, Long> firstUnread = new HashMap<>();

    /** True once any record of the period may have been written. The check has then nothing to report. */
    private boolean mayHaveEffect;

    private boolean hasUnreadableRows;

    StalePeriodCheck(Sink sink, SharedVersionComparison versions) {
        this.sink = sink;
        this.versions = versions;
    }

    /** Must be called for every record of the period. */
    void add(RecordEvidence record) {
        if (record.state() == RecordState.NOT_READ_YET) {
            firstUnread.merge(record.position().partition(), record.position().offset(), Math::min);
        }
        boolean isAppliedOrStale = record.hasNewerDocument() || record.state() == RecordState.APPLIED;
        if (mayHaveEffect || !isAppliedOrStale) {
            return;
        }
        ConsumerRecord<byte[], byte[]> raw = record.recordToWrite();
        Optional<VersionedWrite> found = sink.records().versionedWrite(raw);
        // The JDBC sink also stores a claim for a record that it drops as stale.
        boolean mayBeStale = found.isPresent() && (record.hasNewerDocument() || record.isClaimed());
        if (!mayBeStale) {
            mayHaveEffect = true;
            return;
        }
        VersionedWrite write = found.get();
        if (possiblyStale.size() < MOST_CHANGES) {
            possiblyStale.put(
                    write.rowAndVersionHash(),
                    new Change(write.rowHash(), write.version(), WrittenContents.of(raw, write)));
        }
        if (record.isClaimed() && !versions.knowsHigherVersion(write)) {
            unchecked.put(write.rowHash(), sink.records().decode(raw).orElseThrow());
        }
        if (unchecked.size() == ROWS_PER_LOOKUP) {
            checkRows();
        }
    }

    private void checkRows() {
        try {
            mayHaveEffect |= sink.inspector().rowVersions(List.copyOf(unchecked.values())).stream()
                    .anyMatch(version -> !(version instanceof RowVersion.Higher));
        } catch (ConnectException e) {
            // A login that may read only the claims can still check everything else.
            hasUnreadableRows = true;
            mayHaveEffect = true;
        }
        unchecked.clear();
    }

    /** Adds the result to the tally. Must be called after the last {@link #add}. */
    void finish(List<OffsetRange> period, Tally tally) {
        checkRows();
        if (hasUnreadableRows) {
            tally.leaveOut("the versions of its rows, which could not be read");
        }
        if (mayHaveEffect || possiblyStale.isEmpty()) {
            return;
        }
        OffsetRange.ends(period).forEach(firstUnread::putIfAbsent);
        removeOvertaken();
        removeDuplicates(OffsetRange.starts(period));
        if (!possiblyStale.isEmpty()) {
            tally.fail(
                    "whether its stale records are late events",
                    "It has applied no record of the period, and Kafka has no earlier duplicate of records that it dropped as"
                            + " stale. Check that the versions have not become smaller; if the records are only late,"
                            + " begin earlier with --since");
        }
    }

    /** A record that the sink has read during the check may have replaced one that was applied. */
    private void removeOvertaken() {
        Map<Long, Long> highest = new HashMap<>();
        read(
                all -> all.notBefore(firstUnread.getOrDefault(all.partition(), 0L)),
                (raw, write) -> highest.merge(write.rowHash(), write.version(), Math::max));
        possiblyStale.values().removeIf(change -> highest.getOrDefault(change.rowHash(), 0L) > change.version());
    }

    /** A record that repeats one from before the period was rightly dropped. */
    private void removeDuplicates(Map<TopicPartition, Long> starts) {
        read(all -> all.before(starts.getOrDefault(all.partition(), 0L)), (raw, write) -> {
            Change change = possiblyStale.get(write.rowAndVersionHash());
            if (change != null && change.contents().matches(WrittenContents.of(raw, write))) {
                possiblyStale.remove(write.rowAndVersionHash());
            }
        });
    }

    private void read(
            UnaryOperator<OffsetRange> part, BiConsumer<ConsumerRecord<byte[], byte[]>, VersionedWrite> action) {
        sink.reader().readWhile(sink.ranges().stream().map(part).toList(), batch -> {
            batch.forEach(raw -> sink.records().versionedWrite(raw).ifPresent(write -> action.accept(raw, write)));
            return !possiblyStale.isEmpty();
        });
    }
}
