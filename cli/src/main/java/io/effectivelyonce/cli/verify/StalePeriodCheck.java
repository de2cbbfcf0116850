package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.Assessment;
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
 * Fails a period in which the sink has dropped every record as stale, unless those records duplicate earlier ones. This
 * happens when the producer's versions have restarted, so that the target no longer receives updates.
 *
 * <p>The period is the offsets that {@code verify} checks. A change is one version of one row or document, and is stale
 * if the target already has a higher version.
 *
 * <p>{@link #add} collects the suspect changes until it sees a record that may have been applied. If there was no such
 * record, {@link #finish} removes the suspects that have a harmless explanation, and fails the period if any is left.
 */
final class StalePeriodCheck {
    /** This bounds the memory. Further changes are not kept as suspects. */
    private static final int MAX_CHANGES = 100_000;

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
    private final Map<Long, SinkRecord> awaitingLookup = new HashMap<>();

    /** The first offset of each partition whose record was not applied yet when it was looked up. */
    private final Map<TopicPartition, Long> firstUnread = new HashMap<>();

    /** True once any record of the period may have been written. The check has then nothing to report. */
    private boolean mayHaveHadEffect;

    private boolean hasUnreadableRows;

    StalePeriodCheck(Sink sink, SharedVersionComparison versions) {
        this.sink = sink;
        this.versions = versions;
    }

    /** Must be called for every record of the period. */
    void add(Assessment record) {
        if (record.state() == RecordState.NOT_READ_YET) {
            firstUnread.merge(record.position().partition(), record.position().offset(), Math::min);
        }
        boolean isAppliedOrStale = record.hasNewerDocument() || record.state() == RecordState.APPLIED;
        if (mayHaveHadEffect || !isAppliedOrStale) {
            return;
        }
        ConsumerRecord<byte[], byte[]> raw = record.recordToWrite();
        Optional<VersionedWrite> found = sink.records().versionedWrite(raw);
        // The JDBC sink also stores a claim for a record that it drops as stale.
        boolean mayBeStale = found.isPresent() && (record.hasNewerDocument() || record.isClaimed());
        if (!mayBeStale) {
            mayHaveHadEffect = true;
            return;
        }
        VersionedWrite write = found.get();
        if (possiblyStale.size() < MAX_CHANGES) {
            possiblyStale.put(
                    write.rowAndVersionHash(),
                    new Change(write.rowHash(), write.version(), WrittenContents.of(raw, write)));
        }
        // The lookup is needless if another record is known to have given the row a higher version.
        if (record.isClaimed() && !versions.knowsHigherVersion(write)) {
            awaitingLookup.put(write.rowHash(), sink.records().decode(raw).orElseThrow());
        }
        if (awaitingLookup.size() == ROWS_PER_LOOKUP) {
            lookUpRowVersions();
        }
    }

    /** A record may have been written unless its row in the target has a higher version. */
    private void lookUpRowVersions() {
        try {
            mayHaveHadEffect |= sink.inspector().rowVersions(List.copyOf(awaitingLookup.values())).stream()
                    .anyMatch(version -> !(version instanceof RowVersion.Higher));
        } catch (ConnectException e) {
            // A principal that may read only the claims can still check everything else.
            hasUnreadableRows = true;
            mayHaveHadEffect = true;
        }
        awaitingLookup.clear();
    }

    /** Adds the result to the tally. Must be called after the last {@link #add}. */
    void finish(List<OffsetRange> period, Tally tally) {
        lookUpRowVersions();
        if (hasUnreadableRows) {
            tally.leaveOut("the versions of its rows, which could not be read");
        }
        if (mayHaveHadEffect || possiblyStale.isEmpty()) {
            return;
        }
        // In a partition without an unread record, the later records begin at the end of the period.
        OffsetRange.ends(period).forEach(firstUnread::putIfAbsent);
        removeOvertaken();
        removeDuplicates(OffsetRange.starts(period));
        if (!possiblyStale.isEmpty()) {
            tally.fail(
                    "whether its stale records are late events",
                    "It has applied no record of the period, and Kafka has no earlier duplicate of records that it dropped as"
                            + " stale. Check that the versions have not decreased; if the records are only late,"
                            + " use an earlier --since");
        }
    }

    /**
     * Removes the changes that a later record supersedes. The sink may have applied both while this check ran, which
     * makes the first one look stale.
     */
    private void removeOvertaken() {
        Map<Long, Long> highest = new HashMap<>();
        possiblyStale.values().forEach(change -> highest.put(change.rowHash(), Long.MIN_VALUE));
        readWhileSuspectsRemain(
                range -> range.notBefore(firstUnread.getOrDefault(range.partition(), 0L)),
                (raw, write) -> highest.computeIfPresent(
                        write.rowHash(), (row, known) -> Math.max(known, write.supersedesUpTo())));
        possiblyStale.values().removeIf(change -> highest.get(change.rowHash()) >= change.version());
    }

    /** A record that repeats one from before the period was rightly dropped. */
    private void removeDuplicates(Map<TopicPartition, Long> starts) {
        readWhileSuspectsRemain(range -> range.before(starts.getOrDefault(range.partition(), 0L)), (raw, write) -> {
            Change change = possiblyStale.get(write.rowAndVersionHash());
            if (change != null && change.contents().matches(WrittenContents.of(raw, write))) {
                possiblyStale.remove(write.rowAndVersionHash());
            }
        });
    }

    /** @param part narrows the range of a whole partition to the offsets to read */
    private void readWhileSuspectsRemain(
            UnaryOperator<OffsetRange> part, BiConsumer<ConsumerRecord<byte[], byte[]>, VersionedWrite> action) {
        sink.reader().readWhile(sink.ranges().stream().map(part).toList(), batch -> {
            batch.forEach(raw -> sink.records().versionedWrite(raw).ifPresent(write -> action.accept(raw, write)));
            return !possiblyStale.isEmpty();
        });
    }
}
