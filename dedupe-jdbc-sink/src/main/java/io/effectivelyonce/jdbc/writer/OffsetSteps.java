package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.redrive.DeadLetterConverter;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * The steps of a transaction that read or write the offsets table. Each writer has one instance, and
 * {@link TransactionWriter} calls the methods in the order in which they are declared. {@link OffsetUpdates} holds the
 * rows that the transaction plans to write or check.
 *
 * <p>The <em>starts</em> are the rows that record where the consumer began in each partition, and so where its claims
 * begin. An earlier record may have been applied without leaving a claim.
 *
 * <p>A worker's task reads the starts only after it has claimed, so its first transaction may have to be repeated. For
 * example, the claims begin at offset 100, and a new task reads offset 40:
 *
 * <ol>
 *   <li>{@link #beforeClaims} knows no starts yet and finds nothing, so the record is claimed.
 *   <li>{@link #refreshStarts} reads the starts and returns true, so the caller asks {@link #beforeClaims} again.
 *   <li>The result now includes the record. The caller rolls back, and repeats the transaction with that result.
 * </ol>
 */
final class OffsetSteps {
    private final DatabaseKind kind;
    private final boolean claimsEvents;
    /** Whether the records are dead letters, whose original positions count. */
    private final boolean redrives;

    private final InstantSource clock;
    /**
     * Whether this is a <em>detached</em> task, one that the CLI runs. It stores no offsets, but has to know where the
     * connector's claims begin.
     */
    private final boolean onlyReadsStarts;

    private final RecreatedTopicCheck recreatedTopics;
    private final StoredOptionsCheck storedOptions;
    private final MovedKeyCheck movedKeys;

    /** A worker's task fills this instance in {@link #refreshStarts}. A detached task replaces it. */
    private PartitionStarts starts;
    /** Whether {@link #readStartsIfDetached} has replaced {@link #starts}, which it does once. */
    private boolean hasReadStarts;

    /** Whether a committed transaction of this writer has stored that the consumer has claims, or none needs to. */
    private boolean claimsAreKnown;
    /** Whether the latest call of {@link #committing} has stored that. */
    private boolean isStoringClaimed;
    /** Whether this writer has committed an event. */
    private boolean hasApplied;

    OffsetSteps(WriterContext task, RecreatedTopicCheck recreatedTopics, MovedKeyCheck movedKeys) {
        this.kind = task.config().connection().kind();
        this.claimsEvents = task.config().claims().isPresent();
        this.claimsAreKnown = task.config()
                .claims()
                .map(claims -> claims.retention().isPresent())
                .orElse(true);
        this.redrives = task.config().redrives();
        this.clock = task.scheduler();
        this.onlyReadsStarts = claimsEvents
                && task.config().purpose().isDetached()
                && task.config().connectorOffsets().isPresent();
        this.starts = new PartitionStarts(recreatedTopics.isNeeded());
        this.recreatedTopics = recreatedTopics;
        this.storedOptions = new StoredOptionsCheck(task.config(), clock);
        this.movedKeys = movedKeys;
    }

    /**
     * Takes the steps that precede the first records of a topic or an assignment. It fails the task if a topic was read
     * by another connector, or with other IDs or versions.
     */
    void beforeTransaction(WriteSession session, List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets)
            throws DatabaseException {
        storedOptions.check(session, records, offsets);
        movedKeys.beforeWriting(session, records, offsets);
    }

    /** Reads the starts once if this is the CLI's task, which stores no offsets and so never refreshes them. */
    void readStartsIfDetached(WriteSession session) throws DatabaseException {
        if (onlyReadsStarts && !hasReadStarts) {
            try {
                starts = session.storedStarts();
                hasReadStarts = true;
            } catch (SQLException e) {
                throw SqlStateClassifier.beforeAnyRecord(kind, "reading the offsets at which deduplication begins", e);
            }
        }
    }

    /**
     * Returns the IDs of the records that lie before the beginning of their partition's claims, each with the offset of
     * that beginning. This query changes nothing, and uses only the starts that have been read so far.
     */
    Map<EventId, Long> beforeClaims(List<PendingRecord<JdbcEvent>> records) {
        // Claims are late if records can precede them, as when the sink has replaced another one.
        if (!claimsEvents || !starts.hasLateClaims()) {
            return Map.of();
        }
        Map<EventId, Long> begins = new HashMap<>();
        for (PendingRecord<JdbcEvent> record : records) {
            starts.claimsBeginAfter(redrives ? DeadLetterConverter.original(record.record()) : record.record())
                    .map(OffsetsTable.Start::offset)
                    .ifPresent(offset -> begins.put(record.event().id().orElseThrow(), offset));
        }
        return begins;
    }

    /**
     * Rolls the current transaction back, and lowers the stored offsets in a transaction without events. That is needed
     * when they are from another topic of the same name, because ordinary transactions only raise them. The caller then
     * repeats its own transaction, and rolls back whatever this method has left uncommitted.
     */
    void lowerInSeparateTransaction(WriteSession session, OffsetUpdates offsets) throws DatabaseException {
        try {
            session.transactionStarter().rollback();
            beginWithoutEventsOrOffsets(session, offsets);
            offsets.lower(session.partitionStartRows());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(kind, "lowering the stored offsets", e);
        }
        // If another writer has lowered rows meanwhile, they may already hold valid offsets of the new topic.
        boolean noOtherWriterHasLowered = offsets.isCurrent();
        if (noOtherWriterHasLowered) {
            session.commit();
            // This notifies the task's offset store, so that the other writers' offsets are no longer current.
            offsets.lowered();
        }
    }

    static void beginWithoutEventsOrOffsets(WriteSession session, OffsetUpdates offsets) throws DatabaseException {
        session.transactionStarter().begin(Optional.of(offsets.withoutRows()), Attempt.ALONE);
    }

    /**
     * Stores the starts of new partitions, and reads all starts if one of the records is the first since its partition
     * was assigned.
     *
     * @return whether the starts were read, so that {@link #beforeClaims} may now return a different result
     */
    boolean refreshStarts(WriteSession session, List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets)
            throws DatabaseException {
        PartitionStarts.Rows rows = session.partitionStartRows();
        try {
            if (claimsEvents) {
                starts.storeClaimsBegin(rows, offsets, clock.millis());
            }
            return starts.refresh(rows, records);
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(kind, "beginning the transaction", e);
        }
    }

    /**
     * Fails the task if one of these records is from another topic of the same name. If that is uncertain, the task
     * first reads ahead to see whether the topic still matches the checkpoint.
     */
    void checkForAnotherTopic(List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets) throws DatabaseException {
        recreatedTopics.beforeWriting(records, offsets, starts);
    }

    /**
     * Does the same as {@link #checkForAnotherTopic} for the events that these results would drop, and fails the task
     * at a moved key.
     */
    void checkDropped(WriteSession session, Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets)
            throws DatabaseException {
        recreatedTopics.beforeCommit(results, offsets);
        movedKeys.beforeCommit(session, results, offsets);
    }

    /**
     * Remembers which records may be written from now on.
     *
     * @param arePlanned whether the transaction is committed before these events, which may then never be applied
     */
    void committing(
            WriteSession session, Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets, boolean arePlanned)
            throws DatabaseException {
        Optional<TopicPartition> partition = partitionOfFirstClaim(results, offsets);
        isStoringClaimed = partition.isPresent() && (hasApplied || !arePlanned);
        if (isStoringClaimed) {
            try {
                session.storeClaimed(partition.get());
            } catch (SQLException e) {
                throw SqlStateClassifier.beforeAnyRecord(kind, "writing the offsets table", e);
            }
        }
        movedKeys.committing(results);
    }

    /** Only partitions whose offset the transaction writes count, so that the row adds no wait for another writer. */
    private Optional<TopicPartition> partitionOfFirstClaim(
            Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) {
        if (claimsAreKnown) {
            return Optional.empty();
        }
        Map<TopicPartition, OptionalLong> rows = offsets.rows();
        return results.stream()
                .filter(TransactionWriter::isApplied)
                .map(result -> result.entry().assignment().partition())
                .filter(partition ->
                        rows.getOrDefault(partition, OptionalLong.empty()).isPresent())
                .findFirst();
    }

    /** Keeps what the transaction has read and stored, and reports signs of a recreated topic. */
    void committed(List<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) {
        starts.committed();
        claimsAreKnown |=
                isStoringClaimed && partitionOfFirstClaim(results, offsets).isPresent();
        hasApplied = hasApplied || results.stream().anyMatch(TransactionWriter::isApplied);
        recreatedTopics.afterCommit(results, offsets);
    }
}
