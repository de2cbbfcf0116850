package io.effectivelyonce.source;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Grants;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.Retention;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes rows after their retention period, once a minute and in small transactions. It has its own connection, so
 * that no poll waits for it.
 */
final class OutboxCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxCleaner.class);
    private static final int PORTION = 5000;

    private final SourceConfig config;
    private final ConnectionFactory connections;
    private final TaskThread thread;
    private boolean started;
    private Optional<String> obstacle = Optional.empty();

    OutboxCleaner(SourceConfig config, ConnectionFactory connections) {
        this.config = config;
        this.connections = connections;
        this.thread = new TaskThread(
                "outbox-source-cleanup", this::run, end -> LOG.debug("The cleanup has ended: {}", end.getMessage()));
    }

    /** To be called when the connector is known to be the owner of the outbox. */
    void startOnce() {
        if (config.deletesLater() && !started) {
            started = true;
            thread.start();
        }
    }

    private void run() throws InterruptedException {
        while (!Thread.currentThread().isInterrupted()) {
            try (Connection connection = connections.open()) {
                clean(connection);
            } catch (SQLException e) {
                warn(SqlStateClassifier.ofStatement(config.connection().kind(), "deleting", e)
                        .getMessage());
            } catch (OptionException e) {
                warn(e.getMessage());
            }
            TimeUnit.MINUTES.sleep(1);
        }
    }

    private void warn(String reason) {
        LOG.warn("Old rows of {} could not be deleted; the next attempt is in a minute: {}", config.table(), reason);
    }

    private void clean(Connection connection) throws SQLException {
        Dialect dialect = Dialects.of(config);
        try {
            Outbox outbox = dialect.describe(connection, config);
            Optional<String> found = new Retention(outbox.table(), config).obstacle();
            if (!found.equals(obstacle)) {
                obstacle = found;
                found.ifPresent(LOG::warn);
            }
            int deleted;
            do {
                dialect.begin(connection);
                deleted = outbox.deleteExpired(connection, PORTION);
                connection.commit();
                LOG.debug("Deleted {} old rows of {}", deleted, config.table());
            } while (deleted >= PORTION && !Thread.currentThread().isInterrupted());
        } catch (SQLException e) {
            warn(Grants.explain(e, connection, dialect, config).orElseThrow(() -> e));
        }
    }

    void stop() {
        thread.interrupt();
    }
}
