package io.effectivelyonce.source;

import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.StateTables.StatusRow;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the age metric up to date while a task isn't polling, because it is paused or blocked. It also stores the cause
 * for the CLI.
 */
final class StallWatcher implements AutoCloseable {
    /** How long a poll may be overdue, and how often the watcher then looks. */
    static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Logger LOG = LoggerFactory.getLogger(StallWatcher.class);

    private final SourceConfig config;
    private final OutboxConnection database;
    private final SourceMetrics metrics;
    private Instant lookedAt = Instant.EPOCH;
    private boolean hasStoredStall;

    StallWatcher(SourceConfig config, ConnectionFactory connections, SourceMetrics metrics) {
        this.config = config;
        this.database = new OutboxConnection(config, connections);
        this.metrics = metrics;
    }

    /**
     * To be called about once a second.
     *
     * @param polledAt the end of the last poll that has worked
     * @param stall what holds the task up; empty if nothing does
     */
    void check(Instant polledAt, Optional<Stall> stall) {
        Instant now = Instant.now();
        try {
            if (now.isBefore(polledAt.plus(config.interval()).plus(PATIENCE))) {
                storeStall(Optional.empty());
                database.close();
            } else if (now.isAfter(lookedAt.plus(PATIENCE))) {
                lookedAt = now;
                look(now);
                storeStall(stall);
            }
        } catch (SQLException | RuntimeException e) {
            // The task's own thread reports what is wrong with the database. If a value didn't fit its column's old
            // type, the next check reads the definition again.
            LOG.debug("The check for a stalled outbox could not query the database", RedactedException.of(e));
            metrics.lookFailed();
        }
    }

    private void look(Instant now) throws SQLException {
        metrics.looked(
                now,
                database.run((connection, outbox) ->
                        outbox.read(connection, new ChangeEvents(config.name(), outbox).rowSchema(), 1).stream()
                                .findFirst()));
    }

    private void storeStall(Optional<Stall> stall) throws SQLException {
        if (hasStoredStall || stall.isPresent()) {
            hasStoredStall = stall.isPresent();
            database.run((connection, outbox) -> {
                outbox.state()
                        .write(
                                connection,
                                StatusRow.STALL,
                                stall.map(Stall::texts).orElse(List.of()));
                return null;
            });
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
