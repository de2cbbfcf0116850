package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects a topic that was deleted and created again. That matters if event ids or versions are made of offsets, because the new topic uses
 * the same offsets again. This class is thread-safe.
 */
final class RecreatedTopicCheck {
    private final boolean needed;
    private final boolean offsetsAreVersions;
    private final boolean hasOneTable;
    private final ReusedOffsetDetector reused;
    private final Set<String> checkedTopics = ConcurrentHashMap.newKeySet();

    RecreatedTopicCheck(JdbcSinkConfig config, TaskMetrics metrics) {
        Optional<String> clearVersions = config.table()
                .filter(TableConfig::offsetsAreVersions)
                .flatMap(TableConfig::guard)
                .map(guard -> ", set the column " + guard.column()
                        + " to null in all rows, remove the rows of their table from " + guard.table());
        boolean idsAreOffsets = config.claims().isPresent() && config.eventId().isOfCoordinates();
        // A re-drive needs no check, because the offsets of the dead letter queue are not part of any id or version.
        this.needed = (idsAreOffsets || clearVersions.isPresent()) && !config.redrives();
        this.offsetsAreVersions = clearVersions.isPresent();
        this.hasOneTable =
                config.table().filter(table -> table.tables().constant()).isPresent();
        this.reused =
                new ReusedOffsetDetector("set another " + DedupeOptions.CONSUMER + clearVersions.orElse(""), metrics);
    }

    boolean isNeeded() {
        return needed;
    }

    /** Stops the task if one of the records proves that its topic was recreated. */
    void beforeWriting(List<PendingRecord<JdbcEvent>> records, PartitionStarts starts) {
        if (needed) {
            for (PendingRecord<JdbcEvent> record : records) {
                starts.checkFirstRecord(record, reused);
                if (offsetsAreVersions && checkedTopics.add(record.record().originalTopic())) {
                    warnOfOtherTopics(record, starts);
                }
            }
        }
    }

    /**
     * Warns if several topics may write to one table, because their offsets can't be compared as versions. Topics whose names differ only
     * before the last dot may share a table through the table name format or a transform.
     */
    private void warnOfOtherTopics(PendingRecord<JdbcEvent> record, PartitionStarts starts) {
        String own = lastPart(record.record().originalTopic());
        List<String> topics = starts.topics()
                .filter(topic -> hasOneTable || lastPart(topic).equals(own))
                .toList();
        if (topics.size() > 1) {
            record.event()
                    .row()
                    .ifPresent(row -> ReusedOffsetDetector.warnOfSeveralTopics("table " + row.table(), topics));
        }
    }

    private static String lastPart(String topic) {
        return topic.substring(topic.lastIndexOf('.') + 1);
    }

    /** Warns if a record that was skipped as a duplicate or as stale looks like a new event of a recreated topic. */
    void afterCommit(List<WriteResult<JdbcEvent>> results, OffsetUpdates offsets, PartitionStarts starts) {
        if (!needed) {
            return;
        }
        for (WriteResult<JdbcEvent> result : results) {
            if (result instanceof WriteResult.Done<JdbcEvent> done
                    && (done.outcome() == Outcome.DUPLICATE || done.outcome() == Outcome.STALE)) {
                Optional<Instant> passed = offsets.passedBy(done.entry());
                if (passed.isPresent()) {
                    reused.checkMadeBefore(done.entry().record(), passed.get());
                } else if (offsetsAreVersions && done.outcome() == Outcome.STALE) {
                    reused.checkStale(
                            done.entry().record(),
                            starts.isAdded(done.entry()),
                            () -> done.entry().event().row().flatMap(RecreatedTopicCheck::textKey));
                }
            }
        }
    }

    private static Optional<String> textKey(RowChange row) {
        List<String> columns = row.key().stream()
                .filter(column -> column.value().value() instanceof String)
                .map(ColumnValue::name)
                .toList();
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of("the key (" + String.join(", ", columns) + ") of table " + row.table());
    }
}
