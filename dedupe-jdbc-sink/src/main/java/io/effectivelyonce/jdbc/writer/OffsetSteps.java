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

/**
 * The steps of a transaction that read or write the offsets table. {@link TransactionWriter} decides their order. Each
 * writer has one instance.
 *
 * <p>The <em>starts</em> are the rows that say where the consumer began in each partition, and so where its claims
 * begin. A <em>checkpoint</em> is a stored offset with a timestamp. A record that contradicts it may be from another
 * topic of the same name, which was recreated or is on another cluster.
 */
final class OffsetSteps {
    private final DatabaseKind kind;
    private final boolean claimsEvents;
    /** Whether the records are dead letters, whose original positions count. */
    private final boolean redrives;

    private final InstantSource clock;
    /**
     * Whether this is a task of the CLI, which stores no offsets, but has to know where the connector's claims begin.
     */
    private final boolean onlyReadsStarts;

    private final RecreatedTopicCheck recreatedTopics;
    private PartitionStarts starts;
    /** Whether {@link #readStartsIfDetached} has replaced {@link #starts}, which it does once. */
    private boolean hasReadStarts;

    OffsetSteps(WriterContext task, RecreatedTopicCheck recreatedTopics) {
        this.kind = task.config().connection().kind();
        this.claimsEvents = task.config().claims().isPresent();
        this.redrives = task.config().redrives();
        this.clock = task.scheduler();
        this.onlyReadsStarts = claimsEvents
                && task.config().purpose().isDetached()
                && task.config().connectorOffsets().isPresent();
        this.starts = new PartitionStarts(recreatedTopics.isNeeded());
        this.recreatedTopics = recreatedTopics;
    }

    /**
     * Reads where the claims begin if this is the CLI's task. A worker's task learns that from {@link #refreshStarts},
     * in the transaction that stores its offsets.
     */
    void readStartsIfDetached(WriteSession session) throws DatabaseException {
        if (onlyReadsStarts && !hasReadStarts) {
            try {
                starts = session.storedStarts();
                hasReadStarts = true;
            } catch (SQLException e) {
                throw SqlStateClassifier.beforeAnyRecord(kind, "reading where the claims begin", e);
            }
        }
    }

    /**
     * Returns the ids of the records that lie before the offset at which this consumer began to claim events in their
     * partition, each with that offset.
     */
    Map<EventId, Long> beforeClaims(List<PendingRecord<JdbcEvent>> records) {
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
     * Rolls the claims back, and lowers the stored offsets of another topic of the same name in a separate transaction.
     */
    void lowerInSeparateTransaction(WriteSession session, OffsetUpdates offsets) throws DatabaseException {
        try {
            session.transactionStarter().rollback();
            session.transactionStarter().begin(Optional.of(offsets.withoutRows()), Attempt.ALONE);
            offsets.lower(session.partitionStartRows());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(kind, "lowering the stored offsets", e);
        }
        // If another writer has lowered the rows first, they may since have been raised to the same numbers again.
        if (offsets.isCurrent()) {
            session.commit();
            offsets.lowered();
        }
    }

    /** Stores and reads the offsets at which this consumer began in each partition. Returns whether it has read any. */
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
     * Stops the task, or first has the checkpoint checked, if one of these records is from another topic of the same
     * name.
     */
    void checkForAnotherTopic(List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets) throws DatabaseException {
        recreatedTopics.beforeWriting(records, offsets, starts);
    }

    /**
     * Stops the task, or first has the checkpoint checked, if one of these results would drop an event of another topic
     * of the same name.
     */
    void checkDropped(Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) throws DatabaseException {
        recreatedTopics.beforeCommit(results, offsets);
    }

    /** Keeps what the transaction has read and stored, and reports signs of a recreated topic. */
    void committed(List<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) {
        starts.committed();
        recreatedTopics.afterCommit(results, offsets, starts);
    }
}
