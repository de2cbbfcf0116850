package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.WrittenOffsets;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fails the task if a key has moved to another partition or topic while offsets are used as versions. If no later
 * record of a partition has been written, a record can be stale only because its row's version is an offset from
 * another partition.
 *
 * <p>Later records may have been written before the assignment began, which the offsets table shows, or by this writer
 * while the record waited for another row. Each writer has one instance, because it gets all records of a key.
 */
final class MovedKeyCheck {
    private final JdbcSinkConfig config;
    private final InstantSource clock;
    private final boolean isNeeded;

    /** What the table said before any writer of the task wrote a record of the assignment. */
    private final Map<PartitionAssignment, WrittenOffsets.Own> atBeginning;

    /** The offset below which this writer or another consumer name may have written records, by assignment. */
    private final Map<PartitionAssignment, Long> writtenUntil = new HashMap<>();

    /** @param atBeginning an empty, concurrent map that all writers of the task share */
    MovedKeyCheck(
            JdbcSinkConfig config, InstantSource clock, Map<PartitionAssignment, WrittenOffsets.Own> atBeginning) {
        this.config = config;
        this.clock = clock;
        this.atBeginning = atBeginning;
        this.isNeeded = config.offsetsAreVersions() && config.expectsOrder() && config.tooOld() != TooOldBehavior.SKIP;
    }

    /** Reads the table for the assignments that are new to the task. Must be called between transactions. */
    void beforeWriting(WriteSession session, List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets)
            throws DatabaseException {
        if (!isNeeded || session.writtenOffsets().isEmpty()) {
            return;
        }
        try {
            for (PendingRecord<JdbcEvent> record : records) {
                PartitionAssignment assignment = record.assignment();
                if (!atBeginning.containsKey(assignment)) {
                    OffsetSteps.beginWithoutEventsOrOffsets(session, offsets);
                    WrittenOffsets.Own own = session.writtenOffsets().get().ofConsumer(assignment.partition());
                    session.transactionStarter().rollback();
                    atBeginning.keySet().removeIf(other -> !other.isActive());
                    writtenUntil.keySet().removeIf(other -> !other.isActive());
                    atBeginning.putIfAbsent(assignment, own);
                }
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(config.connection().kind(), "reading the stored offsets", e);
        }
    }

    /** Fails the task at the first stale record that is new. That rolls the transaction back. */
    void beforeCommit(WriteSession session, Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets)
            throws DatabaseException {
        if (!isNeeded || session.writtenOffsets().isEmpty()) {
            return;
        }
        WrittenOffsets table = session.writtenOffsets().get();
        try {
            for (WriteResult<JdbcEvent> result : results) {
                PendingRecord<JdbcEvent> record = result.entry();
                if (result instanceof WriteResult.Done<JdbcEvent> done
                        && done.outcome() == Outcome.STALE
                        && isNew(record, table)) {
                    // A batch is split until the record is alone, so that the offset of the first such record is
                    // stored.
                    if (results.size() == 1) {
                        session.transactionStarter().rollback();
                        OffsetSteps.beginWithoutEventsOrOffsets(session, offsets);
                        table.storeMovedKey(record.assignment().partition(), record.offset(), clock.millis());
                        session.commit();
                    }
                    throw ReusedOffsetDetector.movedKey(
                            record.event().change().versionedRow().flatMap(MovedKeyCheck::textKey));
                }
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(config.connection().kind(), "checking a stale record", e);
        }
    }

    private boolean isNew(PendingRecord<JdbcEvent> record, WrittenOffsets table) throws SQLException {
        PartitionAssignment assignment = record.assignment();
        WrittenOffsets.Own own = atBeginning.get(assignment);
        // Records without a timestamp leave no checkpoint.
        if (own == null || !assignment.isActive() || record.record().timestamp() == null) {
            return false;
        }
        // An update that lacks values is stale whatever its version, if its row is deleted.
        if (record.event()
                .change()
                .versionedRow()
                .filter(RowChange::hadAllValues)
                .isEmpty()) {
            return false;
        }
        if (record.offset() >= own.movedKey().orElse(Long.MAX_VALUE)) {
            return true;
        }
        if (record.offset() < Math.max(own.storedUntil(), writtenUntil.getOrDefault(assignment, 0L))) {
            return false;
        }
        // The record may have been written ahead, but that is no excuse once the topic's keys are known to have moved.
        if (record.offset() < own.unwrittenFrom()) {
            return table.hasMovedKey(assignment.partition().topic());
        }
        long byOthers = table.ofOtherConsumers(assignment.partition());
        return record.offset() >= writtenUntil.merge(assignment, byOthers, Math::max);
    }

    /** Must be called before each commit, because a commit whose answer is lost may have succeeded. */
    void committing(Collection<WriteResult<JdbcEvent>> results) {
        if (isNeeded) {
            for (WriteResult<JdbcEvent> result : results) {
                if (TransactionWriter.isApplied(result)) {
                    writtenUntil.merge(
                            result.entry().assignment(), result.entry().offset() + 1, Math::max);
                }
            }
        }
    }

    /**
     * Names the key's text columns. The database may take two spellings of a string as one key, while Kafka puts them
     * into different partitions.
     */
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
