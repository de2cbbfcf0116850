package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import io.effectivelyonce.sink.EarlierRecords;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to the delivery table, which is opened on demand and reopened if it is lost. */
final class TableSession extends TableConnection {
    private static final Logger LOG = LoggerFactory.getLogger(TableSession.class);

    private static final Duration BETWEEN_CLEANUPS = Duration.ofHours(1);

    /** A connection that was idle for so long is tested before its next use, for at most {@link #CHECK_SECONDS}. */
    private static final Duration CHECK_AFTER_IDLE = Duration.ofSeconds(1);

    private static final int CHECK_SECONDS = 10;

    private final DeliveryTable table;
    private final RefreshableConnectionConfig config;
    private final EarlierRecords earlier;
    private final TableRetention retention;
    private final Optional<StoredOptions> storedOptions;

    /** For each topic that was compared with the stored options, why it must not be sent, if there is a reason. */
    private final Map<String, Optional<String>> refusals = new HashMap<>();

    /** Null while no connection is open. */
    private volatile Connection connection;

    /** The thread that writes, which {@link #cut} interrupts from another thread. */
    private volatile Optional<Thread> writer = Optional.empty();

    /** Whether this task has used the table before. */
    private boolean prepared;

    /** Whether {@link #refuseLostTable} has passed. Its search can outlast a connection, so it isn't repeated. */
    private boolean isTableAccepted;

    private long usedAt = System.nanoTime();
    private long nextCleanup = System.nanoTime();

    TableSession(DeliveryConfig sink, RefreshableConnectionConfig config, EarlierRecords earlier) {
        this.earlier = earlier;
        DeliveryTableConfig options = sink.deliveryTable().orElseThrow();
        this.table = DeliveryTable.of(options);
        this.config = config;
        this.retention = new TableRetention(options, sink.ageLimits());
        this.storedOptions = sink.storedOptions();
    }

    @Override
    DeliveryTable.Written write(TableWork work, Duration lease) throws DatabaseException {
        Connection open = open();
        try {
            Map<String, ClaimResponse> answers = refuse(open, work);
            TableWork allowed = work.without(answers.keySet());
            if (allowed.size() == 0) {
                return new DeliveryTable.Written(Map.of(), answers);
            }
            DeliveryTable.Written written = write(open, allowed, lease);
            answers.putAll(written.answers());
            return new DeliveryTable.Written(written.results(), answers);
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.ofStatement(config.current().kind(), "writing " + table, e);
            rollBack(open, failure);
            throw failure;
        } catch (DatabaseException e) {
            rollBack(open, e);
            throw e;
        }
    }

    private DeliveryTable.Written write(Connection open, TableWork work, Duration lease)
            throws SQLException, DatabaseException {
        Map<String, ClaimResponse.TooOld> tooOld = retention.ageCheck(open).tooOld(work);
        return work.readOnly()
                ? new RowSnapshot(open, table.config.tableName(), work)
                        .apply(work, lease, tooOld, table.config.resendsRejected())
                : table.write(open, work, lease, tooOld);
    }

    /** Returns the answers for the events whose topics don't fit the stored options. */
    private Map<String, ClaimResponse> refuse(Connection open, TableWork work) throws DatabaseException {
        Map<String, ClaimResponse> answers = new HashMap<>();
        for (TableWork.ClaimRequest request : work.claimRequests()) {
            DeliveryAttempt attempt = request.attempt();
            refusal(open, attempt.topic())
                    .ifPresent(reason -> answers.put(attempt.eventId(), new ClaimResponse.Refused(reason)));
        }
        return answers;
    }

    private Optional<String> refusal(Connection open, String topic) throws DatabaseException {
        if (storedOptions.isPresent() && !refusals.containsKey(topic)) {
            try {
                refusals.put(topic, storedOptions.get().check(new OptionRows(open, table), topic));
            } catch (SQLException e) {
                throw SqlStateClassifier.beforeAnyRecord(config.current().kind(), "writing " + table, e);
            }
        }
        return refusals.getOrDefault(topic, Optional.empty());
    }

    @Override
    BooleanSupplier staleCredentialsCheck() {
        return config.staleCredentialsCheck();
    }

    private Connection open() throws DatabaseException {
        if (connection != null && isStillOpen()) {
            return connection;
        }
        close();
        writer = Optional.of(Thread.currentThread());
        try {
            connection = config.open();
            if (!isTableAccepted) {
                refuseLostTable(connection);
                isTableAccepted = true;
            }
            table.prepare(connection, prepared, PluginTable.Traces.NONE);
            prepared = true;
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException e) {
            close();
            throw SqlStateClassifier.beforeAnyRecord(config.current().kind(), "connecting to the delivery table", e);
        } catch (DatabaseException e) {
            close();
            throw e;
        }
    }

    /** A table that has been in use is never empty, because no retention period deletes the stored options. */
    private void refuseLostTable(Connection open) throws SQLException, DatabaseException {
        try {
            if (!earlier.equals(EarlierRecords.NONE)
                    && !table.hasRows(open)
                    && earlier.exist(topic -> true)
                    && !table.hasRows(open)) {
                throw new ConnectException(EarlierRecords.refusal(
                        table + " is missing or empty",
                        "restore the table with its rows, so that no event is sent twice",
                        DeliveryOptions.CREATE));
            }
        } catch (InterruptedException e) {
            throw DatabaseException.interrupted();
        }
    }

    /** Servers close connections that are idle, which is no outage. */
    private boolean isStillOpen() {
        long idleNanos = System.nanoTime() - usedAt;
        usedAt += idleNanos;
        try {
            return idleNanos < CHECK_AFTER_IDLE.toNanos() || connection.isValid(CHECK_SECONDS);
        } catch (SQLException e) {
            return false;
        }
    }

    private void rollBack(Connection used, DatabaseException failure) {
        try {
            if (failure.sparesConnection()) {
                used.rollback();
                return;
            }
        } catch (SQLException e) {
            // it is closed below, which rolls back too
        }
        close();
    }

    @Override
    Duration untilCleanup() {
        long left = nextCleanup - System.nanoTime();
        return retention.keepsAll() || connection == null ? BETWEEN_CLEANUPS : Duration.ofNanos(Math.max(0, left));
    }

    @Override
    void purgeExpired() {
        if (retention.keepsAll() || connection == null || System.nanoTime() - nextCleanup < 0) {
            return;
        }
        try {
            boolean more = retention.forget(open());
            connection.commit();
            nextCleanup = System.nanoTime() + (more ? 0 : BETWEEN_CLEANUPS.toNanos());
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.ofStatement(config.current().kind(), "deleting old results", e);
            postponeCleanup(failure);
            rollBack(connection, failure);
        } catch (DatabaseException e) {
            postponeCleanup(e);
        }
    }

    private void postponeCleanup(DatabaseException failure) {
        LOG.warn("Old results can't be deleted from {}: {}", table, failure.getMessage());
        nextCleanup = System.nanoTime() + BETWEEN_CLEANUPS.toNanos();
    }

    @Override
    void close() {
        Connection open = connection;
        connection = null;
        Sql.closeQuietly(open);
    }

    @Override
    void cut() {
        writer.ifPresent(Thread::interrupt); // it may be waiting for a connection
        Sql.abortQuietly(connection);
    }
}
