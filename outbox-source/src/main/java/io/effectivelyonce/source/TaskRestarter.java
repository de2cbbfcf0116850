package io.effectivelyonce.source;

import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.StateTables.StatusRow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs in the connector, and forwards a task's restart request to Connect.
 *
 * <p>Brokers expire a transactional ID that has been idle for a week, and its producer then fails. Only a restart gives
 * a task a new producer, but only the connector can trigger a restart, and the connector may run on another worker. A
 * heartbeat would need a topic of its own, and would end when the connector is paused.
 */
final class TaskRestarter {
    private static final Logger LOG = LoggerFactory.getLogger(TaskRestarter.class);
    private static final long INTERVAL_SECONDS = 5;
    private static final long MINUTES_AFTER_FAILED_LOGIN = 10;

    /** A new task removes the request, so it needs no limit of its own. */
    private static final Duration ANY_AGE = Duration.ofDays(3650);

    private TaskRestarter() {}

    /** Passes the ID of the pending request to the consumer, every few seconds until the thread is interrupted. */
    static void run(Map<String, String> configured, Consumer<String> restart) throws InterruptedException {
        TimeUnit.SECONDS.sleep(INTERVAL_SECONDS);
        SourceConfig config = SourceConfig.of(configured);
        try (OutboxConnection database =
                new OutboxConnection(config, () -> ConnectionFactory.connectThroughPooler(config.connection()))) {
            while (true) {
                request(database, config).forEach(restart);
                TimeUnit.SECONDS.sleep(INTERVAL_SECONDS);
            }
        }
    }

    private static List<String> request(OutboxConnection database, SourceConfig config) throws InterruptedException {
        try {
            return database.run((connection, outbox) -> outbox.state().read(connection, StatusRow.RESTART, ANY_AGE));
        } catch (SQLException | KafkaException e) {
            if (e instanceof SQLException databaseError
                    && SqlStateClassifier.beforeAnyRecord(config.connection().kind(), "connecting", databaseError)
                            .refusesLogin()) {
                // unlike a task, a connector can't read its configuration again
                LOG.warn("The database rejects the connector's own credentials, so the connector can't restart"
                        + " its task if the transactional ID of the idle producer expires. If the password has"
                        + " changed, restart the connector.");
                TimeUnit.MINUTES.sleep(MINUTES_AFTER_FAILED_LOGIN);
            }
            // the task reports what is wrong with the database
            LOG.debug("The connector could not query the database", RedactedException.of(e));
            return List.of();
        }
    }
}
