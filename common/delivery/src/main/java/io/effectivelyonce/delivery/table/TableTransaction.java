package io.effectivelyonce.delivery.table;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes results and attempts in one transaction, and notifies the callers that are waiting for them. */
final class TableTransaction {
    private static final Logger LOG = LoggerFactory.getLogger(TableTransaction.class);

    private final TableConnection connection;
    private final Duration lease;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    TableTransaction(DeliveryConfig config, TableConnection connection) {
        this.connection = connection;
        this.lease = config.lease();
    }

    /** Commits the work, and returns what calls its callbacks. After a failure the same work can be written again. */
    Runnable write(TableWork work) throws DatabaseException {
        DeliveryTable.Written written = connection.write(work, lease);
        work.results().forEach(result -> warnIfAttemptWasLost(result, written));
        return () -> {
            work.results()
                    .forEach(each -> each.then()
                            .accept(written.results().containsKey(each.attempt().eventId())));
            work.claimRequests()
                    .forEach(each -> each.then()
                            .accept(written.answers()
                                    .getOrDefault(each.attempt().eventId(), new ClaimResponse.Taken())));
        };
    }

    private void warnIfAttemptWasLost(TableWork.Result result, DeliveryTable.Written written) {
        DeliveryAttempt attempt = result.attempt();
        if (!attempt.counts() && result.status() == RequestStatus.REJECTED) {
            return; // the request was rejected before its attempt was written
        }
        Optional<UUID> expected = Optional.of(attempt.id());
        if (!expected.equals(written.results().getOrDefault(attempt.eventId(), expected)) && warning.isDue("")) {
            LOG.warn(
                    "The delivery table no longer had this task's attempt for event {}; its request is now recorded as {}. Either"
                            + " another task has taken the request over, or the database has lost commits. In that case a replay may"
                            + " send other requests from the same period again; to prevent that, use synchronous replication.",
                    PrintableText.of(attempt.eventId()),
                    result.status().word());
        }
    }
}
