package io.effectivelyonce.source;

import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Advice;
import io.effectivelyonce.source.table.Column;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Grants;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.Retention;
import io.effectivelyonce.source.table.RouterCheck;
import io.effectivelyonce.source.table.Row;
import io.effectivelyonce.source.table.StateTables;
import io.effectivelyonce.source.table.StateTables.StatusRow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task's transactions on one connection. No transaction stays open while the task waits for Kafka. After a
 * failure the session must be closed.
 *
 * <p>A poll reads pending rows, and stores their keys and digests in the database as the <i>stored batch</i>. A row's
 * <i>digest</i> is a hash of its key and of the values that reach its record. Connect then <i>confirms</i> each row,
 * either as <i>sent</i> to Kafka or as <i>dropped</i>, for example by a transform. The next poll marks the rows as
 * published and removes the stored batch. If the task dies before that, the offset in Kafka identifies the stored batch
 * and records which of its rows were sent, and the next task marks those as published in {@link #recover}.
 *
 * <p>The outbox's definition is reread after the table has been altered, after ten seconds, and on a new connection. So
 * every call of {@link #beginWithRecentDefinition} or {@link #read} may replace the fields that {@link #readDefinition}
 * sets.
 */
final class OutboxSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxSession.class);
    private static final Duration DEFINITION_AGE = Duration.ofSeconds(10);
    /**
     * After this time, an unused connection is pinged, and an idle poll checks again that the server is the primary.
     */
    private static final Duration IDLE = Duration.ofSeconds(1);

    private static final int PING_SECONDS = 2;

    /**
     * The result of a poll.
     *
     * @param first the first unpublished row, even if it is too large for a batch
     * @param full whether more rows may be waiting
     * @param emptySearch how long the server took to find that there is no row, without the time on the network; zero
     *     if it found rows
     */
    record Poll(Batch batch, List<SourceRecord> records, Optional<Row> first, boolean full, Duration emptySearch) {}

    private final Connection connection;
    private final SourceConfig config;
    private final BatchUpdater batchUpdater;
    private final Dialect dialect;
    private final InstantSource clock;

    // readDefinition() sets this field and those up to describedAt.
    private Outbox outbox;
    private StateTables state;
    private ChangeEvents events;
    private RouterCheck routerCheck;
    /**
     * A digest of the table, not of a row, which changes with its columns and primary key. It was read together with
     * {@link #outbox}.
     */
    private List<String> definitionDigest;

    private Instant describedAt;
    private long primaryCheckedAt = System.nanoTime();
    private long usedAt = System.nanoTime();

    OutboxSession(Connection connection, SourceConfig config, InstantSource clock) {
        this.clock = clock;
        this.connection = connection;
        this.config = config;
        this.dialect = Dialects.of(config);
        this.batchUpdater = new BatchUpdater(connection, dialect, config);
    }

    /**
     * Stores this connector as the owner of the outbox. Each session does this first, because the server may be a
     * standby that never got the source's own rows.
     *
     * @param mayBeTakeover false if the connector is known to have published from this outbox
     */
    void takeOwnership(boolean mayBeTakeover) throws SQLException {
        readDefinition();
        state.create(connection);
        Optional<String> notDurable = state.durabilityProblem(connection);
        if (notDurable.isPresent()) {
            throw new OptionException(SourceOptions.TABLE, notDurable.get());
        }
        state.warnIfUnreliable(connection);
        dialect.begin(connection);
        boolean hadNoOwner = state.takeOwnership(connection);
        if (hadNoOwner && mayBeTakeover) {
            checkTakeover();
        }
        connection.commit();
        Optional<? extends Column> publishedColumn =
                outbox.table().rows().publishedColumn().filter(Column::isTimestamp);
        if (publishedColumn.isPresent()) {
            storeTakeoverTime(publishedColumn.get());
        }
    }

    /** A refusal leaves the outbox without an owner, so that the next task rejects it again. */
    private void checkTakeover() throws SQLException {
        Optional<String> refusal = new Advice(outbox, dialect, config).takeoverRefusal(connection);
        if (refusal.isPresent()) {
            connection.rollback();
            throw new OptionException(SourceOptions.TABLE, refusal.get());
        }
    }

    /**
     * Stores the time of the takeover, from which on only this source writes the published column. Without this time
     * the retention merely deletes fewer rows, so a search that takes too long must not keep the task from publishing.
     */
    private void storeTakeoverTime(Column publishedColumn) throws SQLException {
        dialect.begin(connection);
        try {
            // In a column without a time zone, an earlier relay may have written local times that are ahead of UTC.
            // They are searched for only if the retention relies on the time of the takeover.
            boolean searchesLocalTimes =
                    !publishedColumn.isInstant() && new Retention(outbox.table(), config).needsTakeover();
            state.storeTakeoverTime(connection, publishedColumn, searchesLocalTimes);
            connection.commit();
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(config.connection().kind(), e) != FailureCause.STATEMENT_TIMEOUT) {
                throw e;
            }
            connection.rollback();
            LOG.warn(
                    "The search for the most recently published row in {} took too long, so published.retention.ms deletes"
                            + " none of the rows that this task publishes. Create an index on column {}, and restart the task.",
                    outbox.table().name(),
                    publishedColumn.name());
        }
    }

    /**
     * Sets the rows as published that an earlier task has sent to Kafka but left pending, and logs what this task will
     * do.
     *
     * <p>The committed offset is trusted, although Kafka 3's transaction protocol can commit it without its records
     * (KAFKA-17754). An ordinary crash between Kafka's commit and the update leaves the same offset and the same
     * pending rows. So publishing them again would repeat events for the readers that rely on transactions.
     */
    void recover(Optional<BatchOffset> committed) throws SQLException {
        beginWithRecentDefinition();
        requireEvents();
        if (committed.isPresent()) {
            String batch = committed.get().batch();
            LOG.debug(
                    "Resuming at the committed offset: Kafka has {} rows of batch {}",
                    committed.get().rows(),
                    batch);
            ReadRows sent = committed.get().sent(state.rows(connection, batch));
            batchUpdater.setAsPublished(
                    outbox, batch, batchUpdater.identifiedByDigest(outbox, sent), /* removeStoredBatch= */ true);
        } else {
            // A role that can't update, or an order column that can't be sorted, fails the task before it publishes.
            outbox.updater().setAsPublished(connection, ReadRows.NONE);
            outbox.read(connection, events.rowSchema(), 0);
        }
        state.removeAbandoned(connection);
        // An earlier task's report of a stall and its request for a restart don't apply to this task.
        for (StatusRow statusRow : StatusRow.values()) {
            state.write(connection, statusRow, List.of());
        }
        connection.commit();
        logAdvice();
    }

    private void requireEvents() {
        Optional<String> failure = routerCheck.taskFailure();
        if (failure.isPresent()) {
            throw new ConnectException("The task publishes no row of "
                    + outbox.table().name() + ", because its event would be lost. " + failure.get());
        }
    }

    /** The queries behind the advice may be slow or forbidden, which must not keep the task from publishing. */
    private void logAdvice() throws SQLException {
        beginWithRecentDefinition();
        try {
            Advice advice = new Advice(outbox, dialect, config);
            advice.plan(connection).ifPresent(LOG::info);
            advice.firstWarnings(connection).forEach(LOG::warn);
        } catch (SQLException | RuntimeException e) {
            LOG.warn(
                    "The task could not check the outbox for missing indexes and unsafe columns ({}), and publishes anyway."
                            + " Validate the connector's configuration to see why.",
                    e.getClass().getName(),
                    RedactedException.of(e));
        }
        connection.rollback();
    }

    /** Reads the table's definition, and replaces the fields that depend on it. */
    private void readDefinition() throws SQLException {
        // The digest is read first, so that a migration between the two steps leaves it outdated.
        List<String> digest = dialect.definitionDigest(connection, config.table());
        Outbox current = dialect.describe(connection, config);
        if (outbox == null || !current.table().equals(outbox.table())) {
            events = new ChangeEvents(config.name(), current);
            routerCheck = new RouterCheck(current.table(), config);
        }
        outbox = current;
        state = current.state();
        definitionDigest = digest;
        describedAt = clock.instant();
    }

    /** Whether the server has closed the connection while it wasn't used, which is no outage. */
    boolean hasExpired() throws SQLException {
        return System.nanoTime() - usedAt > IDLE.toNanos() && !connection.isValid(PING_SECONDS);
    }

    /** Begins a transaction, as {@code dialect.begin} does, and also reads the definition if it is missing or old. */
    private void beginWithRecentDefinition() throws SQLException {
        usedAt = System.nanoTime();
        dialect.begin(connection);
        // The age is negative if the clock was set back.
        if (outbox == null
                || Duration.between(describedAt, clock.instant()).abs().compareTo(DEFINITION_AGE) > 0) {
            readDefinition();
        }
    }

    /** Sets a confirmed batch as published and reads the next, in one transaction. */
    Poll poll(Batch confirmed, int limit) throws SQLException {
        beginWithRecentDefinition();
        if (confirmed.size() > 0 || System.nanoTime() - primaryCheckedAt > IDLE.toNanos()) {
            dialect.requirePrimary(connection);
            primaryCheckedAt = System.nanoTime();
        }
        if (confirmed.size() > 0) {
            setAsPublished(confirmed, confirmed.rows(), /* removeStoredBatch= */ true);
        }
        long readAt = System.nanoTime();
        List<Row> rows = read(limit);
        long reading = System.nanoTime() - readAt;
        Batch next = new Batch(
                outbox.table().key(),
                outbox.digestColumns(),
                rows.stream().takeWhile(row -> row.values().isPresent()).toList());
        if (next.size() > 0) {
            // A migration may have removed a column. While no row waits, its next statement may still mend that.
            requireEvents();
            state.add(connection, next.id(), next.rows());
        }
        // The commit of an idle poll has nothing to write, so it takes as long as the way to the server and back.
        long commitAt = System.nanoTime();
        connection.commit();
        long roundTrip = System.nanoTime() - commitAt;
        return new Poll(
                next,
                next.records(events),
                rows.stream().findFirst(),
                rows.size() == limit || next.size() < rows.size(),
                Duration.ofNanos(rows.isEmpty() ? Math.max(0, reading - roundTrip) : 0));
    }

    /**
     * Reads rows by the table's present definition. The definition is compared after the read, whose lock keeps
     * migrations out until the commit. An idle poll publishes nothing, and so needs no comparison.
     */
    private List<Row> read(int limit) throws SQLException {
        try {
            List<Row> rows = outbox.read(connection, events.rowSchema(), limit);
            if (rows.isEmpty() || isDefinitionCurrent()) {
                return rows;
            }
        } catch (RuntimeException e) {
            // A value of a column's new type may not fit the old type.
            if (isDefinitionCurrent()) {
                throw e;
            }
        }
        LOG.debug("Repeating the poll, because table {} was altered", config.table());
        try {
            readDefinition();
        } catch (OptionException e) {
            // The next statement of the migration may mend this, as by adding the new primary key. Otherwise the
            // regular reading of the definition fails the task.
            return List.of();
        }
        return outbox.read(connection, events.rowSchema(), limit);
    }

    private boolean isDefinitionCurrent() throws SQLException {
        return definitionDigest.equals(dialect.definitionDigest(connection, config.table()));
    }

    /**
     * Sets those rows of the last batch as published that Kafka has. Dropped rows are left to the next task: a stop
     * also ends the retries of a converter.
     */
    void finish(Batch last) throws SQLException {
        beginWithRecentDefinition();
        dialect.requirePrimary(connection);
        ReadRows sent = last.sent();
        // A batch that isn't fully confirmed stays stored, because Kafka may still get more of its rows. The exception
        // is a batch with an unacknowledged record, to which Kafka gave no offset and which it may not have. Connect
        // commits the source offset of such a record anyway, so the next task would wrongly set its row as published.
        boolean removeStoredBatch = last.isConfirmed() || last.isUnacknowledged();
        setAsPublished(last, sent, removeStoredBatch);
        connection.commit();
    }

    /**
     * If the primary key has changed since the rows were read, they are recognised by their digests, and no longer by
     * the transactions that wrote them.
     */
    private void setAsPublished(Batch batch, ReadRows rows, boolean removeStoredBatch) throws SQLException {
        boolean sameKey = batch.key().equals(outbox.table().key());
        batchUpdater.setAsPublished(
                outbox, batch.id(), sameKey ? rows : batchUpdater.identifiedByDigest(outbox, rows), removeStoredBatch);
    }

    /** Asks the connector to restart the task. */
    void requestRestart() throws SQLException {
        beginWithRecentDefinition();
        state.write(connection, StatusRow.RESTART, List.of(UUID.randomUUID().toString()));
        connection.commit();
    }

    Optional<String> missingGrants(SQLException failure) {
        return Grants.explain(failure, connection, dialect, config);
    }

    @Override
    public void close() {
        Sql.closeQuietly(connection);
    }
}
