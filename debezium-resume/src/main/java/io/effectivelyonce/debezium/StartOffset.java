package io.effectivelyonce.debezium;

import io.debezium.bean.StandardBeanNames;
import io.debezium.bean.spi.BeanRegistry;
import io.debezium.connector.postgresql.PostgresConnectorConfig;
import io.debezium.connector.postgresql.PostgresOffsetContext;
import io.debezium.connector.postgresql.SourceInfo;
import io.debezium.connector.postgresql.connection.Lsn;
import io.debezium.connector.postgresql.connection.PostgresConnection;
import io.debezium.connector.postgresql.connection.ReplicationMessage.Operation;
import io.debezium.jdbc.JdbcConfiguration;
import io.debezium.pipeline.spi.Offsets;
import io.debezium.relational.TableId;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The offset at which a task will begin to stream. It changes only in memory, so a task that dies before its first
 * commit leaves the same decision to the next task.
 *
 * <p>After a failover, the stored offset may belong to a part of the write-ahead log that was lost. So the task
 * <i>searches</i> the replication slot for the offset's transaction, by its ID and commit time. If the search finds it,
 * the offset stays; otherwise it moves to the slot's position. A search can take a long time, and {@link SearchLimit}
 * keeps it from being repeated forever.
 */
final class StartOffset {
    private static final Logger LOG = LoggerFactory.getLogger(StartOffset.class);

    private final PostgresConnectorConfig config;
    private final PostgresOffsetContext offset;
    private final SearchLimit searchLimit;

    StartOffset(BeanRegistry beans) throws ReflectiveOperationException {
        config = beans.lookupByName(StandardBeanNames.CONNECTOR_CONFIG, PostgresConnectorConfig.class);
        Offsets<?, ?> offsets = beans.lookupByName(StandardBeanNames.OFFSETS, Offsets.class);
        if (config == null || offsets == null) {
            throw new ReflectiveOperationException("Debezium has not registered a configuration and its offsets");
        }
        offset = (PostgresOffsetContext) offsets.getTheOnlyOffset();
        searchLimit = new SearchLimit(config.slotName(), values());
    }

    /**
     * Looks up the methods of the PostgreSQL connector that this class calls in every version. Java would miss one only
     * at its first call, which can be many restarts later.
     */
    @SuppressWarnings("ReturnValueIgnored") // Each lookup throws if its method is missing.
    static void requireMethods() throws NoSuchMethodException {
        PostgresConnectorConfig.class.getMethod("getJdbcConfig");
        PostgresConnectorConfig.class.getMethod("slotName");
        PostgresConnectorConfig.class.getMethod("publicationName");
        PostgresConnection.class.getConstructor(JdbcConfiguration.class, String.class);
        Lsn.class.getMethod("valueOf", String.class);
        Lsn.class.getMethod("asString");
        PostgresOffsetContext.class.getMethod("lastCommitLsn");
        PostgresOffsetContext.class.getMethod("lastCompletelyProcessedLsn");
        PostgresOffsetContext.class.getMethod("updateCommitPosition", Lsn.class, Lsn.class);
        PostgresOffsetContext.class.getMethod(
                "updateWalPosition",
                Lsn.class,
                Lsn.class,
                Instant.class,
                Long.class,
                Long.class,
                TableId.class,
                Operation.class);
    }

    Map<String, ?> values() {
        return offset.getOffset();
    }

    /** If the slot is already past the offset's transaction, continuing at the slot repeats nothing. */
    void moveToSlotUnlessInLog() throws SQLException {
        try (PostgresConnection database = new PostgresConnection(config.getJdbcConfig(), "Debezium resume_at_slot")) {
            ReplicationSlot slot =
                    new ReplicationSlot(database.connection(), config.slotName(), config.publicationName());
            Lsn position = Lsn.valueOf(slot.confirmedPosition());
            if (!isCommitAt(position) && !isInLog(slot)) {
                moveTo(position);
            }
        }
    }

    /** Debezium has read the tables' definitions by now, so its connection has outlasted the search. */
    void streamingBegins() {
        searchLimit.streamingBegins();
    }

    /** Such an offset makes Debezium continue at this position anyway. */
    private boolean isCommitAt(Lsn position) {
        return "COMMIT".equals(values().get(SourceInfo.MSG_TYPE_KEY))
                && position.equals(offset.lastCompletelyProcessedLsn());
    }

    private boolean isInLog(ReplicationSlot slot) throws SQLException {
        Map<String, ?> values = values();
        return offset.lastCommitLsn() != null
                && values.get(SourceInfo.TXID_KEY) instanceof Long id
                && values.get(SourceInfo.TIMESTAMP_USEC_KEY) instanceof Long commitMicros
                && search(slot, id, commitMicros);
    }

    private boolean search(ReplicationSlot slot, long id, long commitMicros) throws SQLException {
        if (searchLimit.isReached()) {
            LOG.warn(
                    "Not looking for the stored offset in the slot {} again, because {} starts in a row have ended"
                            + " between that search and streaming. A proxy or idle_session_timeout may close"
                            + " Debezium's idle connections during the search.",
                    slot.name(),
                    SearchLimit.MAX_SEARCHES);
            return false;
        }
        boolean found =
                slot.hasTransaction(id, commitMicros, offset.lastCommitLsn().asString());
        // A slot that is still in use has thrown above, so waiting for the previous task doesn't count.
        searchLimit.countSearch();
        return found;
    }

    private void moveTo(Lsn position) {
        LOG.info(
                "Continuing at {}, the position of the slot {}, because the transaction of the stored offset was not"
                        + " found after it. Events that were already published from there on are published again.",
                position.asString(),
                config.slotName());
        // Debezium 3.6.0 has neither this count nor the method.
        if (values().containsKey(PostgresOffsetContext.LSN_EVENTS_PROCESSED_KEY)) {
            offset.resetLsnEventsProcessed();
        }
        // Without a last processed change, Debezium skips nothing that the server sends.
        offset.updateCommitPosition(position, null);
        offset.updateWalPosition(position, null, null, null, null, null, null);
    }
}
